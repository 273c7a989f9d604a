<?xml version="1.0" encoding="UTF-8"?>
<!-- Runs PMD for .ci/lint. It isn't a module of the build, so that linting compiles nothing. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dchat</groupId>
  <artifactId>dchat-lint</artifactId>
  <version>1</version>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <pmd.version>7.29.0</pmd.version>
  </properties>

  <build>
    <sourceDirectory>${lint.work}/files</sourceDirectory>
    <directory>${lint.work}/pmd</directory>
    <plugins>
      <plugin>
        <artifactId>maven-pmd-plugin</artifactId>
        <version>3.28.0</version>
        <configuration>
          <rulesets>
            <ruleset>${project.basedir}/pmd.xml</ruleset>
          </rulesets>
          <targetJdk>21</targetJdk>
          <format>txt</format>
          <linkXRef>false</linkXRef>
          <!-- A file that PMD can't read must not pass. -->
          <skipPmdError>false</skipPmdError>
          <!-- Without findings, no web page is rendered. -->
          <skipEmptyReport>true</skipEmptyReport>
        </configuration>
        <dependencies>
          <dependency>
            <groupId>net.sourceforge.pmd</groupId>
            <artifactId>pmd-core</artifactId>
            <version>${pmd.version}</version>
          </dependency>
          <dependency>
            <groupId>net.sourceforge.pmd</groupId>
            <artifactId>pmd-java</artifactId>
            <version>${pmd.version}</version>
          </dependency>
        </dependencies>
      </plugin>
    </plugins>
  </build>
</project>
