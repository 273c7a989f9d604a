<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dchat</groupId>
    <artifactId>dchat-parent</artifactId>
    <version>0.13.0</version>
  </parent>
  <artifactId>dchat-tui-client</artifactId>
  <name>DChat terminal client</name>

  <properties>
    <tests.at-once>4</tests.at-once>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.googlecode.lanterna</groupId>
      <artifactId>lanterna</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-cbor</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-toml</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>io.modelcontextprotocol.sdk</groupId>
      <artifactId>mcp-json-jackson2</artifactId>
      <version>${mcp.version}</version>
      <exclusions>
        <!-- Four libraries and 1 MB, to check a few flat arguments. -->
        <exclusion>
          <groupId>com.networknt</groupId>
          <artifactId>json-schema-validator</artifactId>
        </exclusion>
        <!-- Only annotations, on whose version the SDK and Reactor disagree. -->
        <exclusion>
          <groupId>org.jspecify</groupId>
          <artifactId>jspecify</artifactId>
        </exclusion>
      </exclusions>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
    </dependency>
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
    </dependency>
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>playwright</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.davidmoten</groupId>
      <artifactId>subethasmtp</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- Both clients have the same emoji. -->
        <directory>../node/src/main/resources/dchat/web</directory>
        <includes>
          <include>emoji.txt</include>
        </includes>
        <targetPath>dchat/client/tui/text</targetPath>
      </resource>
      <!-- For "dchat manual". -->
      <resource>
        <directory>../node/docs</directory>
        <includes>
          <include>**/*.md</include>
        </includes>
        <targetPath>manual</targetPath>
      </resource>
      <resource>
        <directory>../k8s</directory>
        <includes>
          <include>*.md</include>
        </includes>
        <targetPath>manual/k8s</targetPath>
      </resource>
      <resource>
        <directory>../conf</directory>
        <includes>
          <include>README.md</include>
        </includes>
        <targetPath>manual/conf</targetPath>
      </resource>
      <resource>
        <directory>..</directory>
        <includes>
          <include>CHANGELOG.md</include>
        </includes>
        <targetPath>manual</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <!-- Tests against real nodes come after these are packaged: mvn verify, not mvn test. -->
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- VirtualTime schedules virtual threads itself. -->
          <argLine>--add-opens=java.base/java.lang=ALL-UNNAMED ${jvm.flags} ${jvm.locale} ${jvm.short-lived} ${jvm.test-memory}</argLine>
          <environmentVariables>
            <!-- Commands store the nodes that they discover. Keep those out of the developer's home. -->
            <XDG_STATE_HOME>${project.build.directory}/test-state</XDG_STATE_HOME>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <groups>${tests.selected}</groups>
              <properties>
                <configurationParameters>${junit.without-processes}</configurationParameters>
              </properties>
            </configuration>
          </execution>
          <execution>
            <id>end-to-end</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>${tests.selected}</groups>
              <includes>
                <include>**/*IT.java</include>
              </includes>
              <properties>
                <configurationParameters>${junit.with-processes}</configurationParameters>
              </properties>
              <!-- For the nodes that they start, short-lived too. -->
              <environmentVariables>
                <JDK_JAVA_OPTIONS>${jvm.short-lived}</JDK_JAVA_OPTIONS>
              </environmentVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <configuration>
              <outputFile>${project.build.directory}/dchat.jar</outputFile>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer" />
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>dchat.client.cli.Main</mainClass>
                  <manifestEntries>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- After the plugin that writes dchat.jar. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- Jib adds target/image to the node's image. -->
          <execution>
            <id>files-for-image</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy file="${project.build.directory}/dchat.jar" overwrite="true"
                      todir="${project.build.directory}/image/opt/dchat/client" />
                <copy file="${project.build.outputDirectory}/META-INF/THIRD-PARTY-NOTICES.txt" overwrite="true"
                      tofile="${project.build.directory}/image/opt/dchat/licenses/client.txt" />
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
