<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dchat</groupId>
  <artifactId>dchat-parent</artifactId>
  <version>0.13.0</version>
  <packaging>pom</packaging>
  <name>DChat</name>
  <description>A team chat that keeps working when machines fail.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>node</module>
    <!-- After node/: its end-to-end tests start the packaged node. -->
    <module>tui-client</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <compiler.on-warning>-Werror</compiler.on-warning>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <scala.binary.version>2.13</scala.binary.version>
    <pekko.version>1.7.1</pekko.version>
    <!-- No TestKit of 1.7.1 is available. So node/src/test/resources/reference.conf allows mixed versions. -->
    <pekko-testkit.version>1.7.0</pekko-testkit.version>
    <pekko-http.version>1.4.2</pekko-http.version>
    <pekko-persistence-jdbc.version>1.1.1</pekko-persistence-jdbc.version>
    <lz4-java.version>1.17.1</lz4-java.version>
    <sqlite-jdbc.version>3.55.0.0</sqlite-jdbc.version>
    <postgresql.version>42.7.15</postgresql.version>
    <hikaricp.version>7.1.0</hikaricp.version>
    <flyway.version>13.15.0</flyway.version>
    <jdbi.version>3.56.0</jdbi.version>
    <jackson.version>2.23.1</jackson.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <acme4j.version>5.1.0</acme4j.version>
    <java-otp.version>1.0.0</java-otp.version>
    <zxing.version>3.6.0</zxing.version>
    <nimbus.version>11.39.1</nimbus.version>
    <nimbus-jose-jwt.version>11.0</nimbus-jose-jwt.version>
    <angus-mail.version>2.0.5</angus-mail.version>
    <logback.version>1.6.10</logback.version>
    <kubernetes-client.version>28.0.0</kubernetes-client.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <micrometer.version>1.18.1</micrometer.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <picocli.version>4.7.7</picocli.version>
    <lanterna.version>3.1.5</lanterna.version>
    <mcp.version>2.2.1</mcp.version>
    <reactor.version>3.9.1</reactor.version>
    <junit.version>5.14.5</junit.version>
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <lincheck.version>3.7</lincheck.version>
    <!-- Where libraries ask for different versions of these: the newest of them. -->
    <typesafe-config.version>1.4.10</typesafe-config.version>
    <slf4j.version>2.0.20</slf4j.version>
    <scala.version>2.13.18</scala.version>
    <kotlin.version>2.5.0</kotlin.version>
    <commonmark.version>0.33.0</commonmark.version>
    <closure-compiler.version>v20261118</closure-compiler.version>

    <!-- A JUnit tag expression. The profiles at the end select other tests. -->
    <tests.selected>!gate &amp; !extended</tests.selected>
    <!-- Whether a test's output is shown only if it fails. -->
    <tests.quiet>true</tests.quiet>
    <!-- The timeout of each test that has no @Timeout. It interrupts the test. -->
    <tests.timeout>10 m</tests.timeout>
    <!-- Ends the tests' JVM if a test ignores the interrupt. 0 means never. -->
    <tests.jvm-timeout-seconds>2700</tests.jvm-timeout-seconds>
    <!-- Whether tests that measure something run at full size. -->
    <dchat.benchmark>false</dchat.benchmark>
    <!-- Only releases need a bill of materials. -->
    <cyclonedx.skip>true</cyclonedx.skip>
    <!-- Only releases and images empty node/target/lib. Copying it again makes the JVM's cache invalid. -->
    <former-libraries.phase>none</former-libraries.phase>
    <!-- What the JVM wants to hear before the libraries may do what they do. -->
    <jvm.flags>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</jvm.flags>
    <!-- Verifying the same bytecode again takes a quarter of a start. The training run verifies it. -->
    <jvm.unverified>-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</jvm.unverified>
    <!-- Tests run without the launchers and main methods, which set UTF-8 and this locale. -->
    <tests.locale>en_US.UTF-8</tests.locale>
    <jvm.locale>-Duser.language=en -Duser.country=US</jvm.locale>
    <!-- Set by the profile linux. -->
    <jvm.huge-pages />
    <!-- For tests, most of which are over before code worth optimizing gets hot. -->
    <jvm.short-lived>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${jvm.unverified} ${jvm.huge-pages}</jvm.short-lived>
    <jvm.simulation>${jvm.short-lived}</jvm.simulation>
    <!-- With the defaults, the tests' JVM collects garbage again and again, and compiles code twice. -->
    <jvm.test-memory>-Xms1g -Xmx1g -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=256m</jvm.test-memory>
    <!-- More test classes than cores run at once, because many of them wait. -->
    <tests.at-once>6</tests.at-once>
    <!-- The methods of a class follow one another, so it may keep state. Classes with @Order start
         first, so that their waiting overlaps with the others' work. -->
    <junit.classes-in-parallel>
      junit.jupiter.execution.parallel.enabled = true
      junit.jupiter.execution.parallel.mode.default = same_thread
      junit.jupiter.execution.parallel.mode.classes.default = concurrent
      junit.jupiter.execution.parallel.config.strategy = fixed
      junit.jupiter.testclass.order.default = org.junit.jupiter.api.ClassOrderer$OrderAnnotation
    </junit.classes-in-parallel>
    <junit.without-processes>
      ${junit.classes-in-parallel}
      junit.jupiter.execution.parallel.config.fixed.parallelism = ${tests.at-once}
      junit.jupiter.execution.parallel.config.fixed.max-pool-size = ${tests.at-once}
    </junit.without-processes>
    <!-- Beside a third cluster, nodes would miss their timeouts. -->
    <tests.clusters-at-once>2</tests.clusters-at-once>
    <junit.with-processes>
      ${junit.classes-in-parallel}
      junit.jupiter.execution.parallel.config.fixed.parallelism = ${tests.clusters-at-once}
      junit.jupiter.execution.parallel.config.fixed.max-pool-size = ${tests.clusters-at-once}
    </junit.with-processes>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- No BOM of this version is available. PekkoVersionTest checks the modules that these bring. -->
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-actor_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-actor-typed_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-cluster-typed_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-persistence_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-persistence-query_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-persistence-typed_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-serialization-jackson_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-slf4j_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-stream_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-actor-testkit-typed_${scala.binary.version}</artifactId>
        <version>${pekko-testkit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-http_${scala.binary.version}</artifactId>
        <version>${pekko-http.version}</version>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.typesafe</groupId>
        <artifactId>config</artifactId>
        <version>${typesafe-config.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.scala-lang</groupId>
        <artifactId>scala-library</artifactId>
        <version>${scala.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-stdlib</artifactId>
        <version>${kotlin.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-persistence-jdbc_${scala.binary.version}</artifactId>
        <version>${pekko-persistence-jdbc.version}</version>
      </dependency>
      <!-- Pekko asks for an older version, and unpacks any LZ4 message that a peer sends. -->
      <dependency>
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>${lz4-java.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>prismjs</artifactId>
        <version>1.30.0</version>
      </dependency>
      <dependency>
        <groupId>org.xerial</groupId>
        <artifactId>sqlite-jdbc</artifactId>
        <version>${sqlite-jdbc.version}</version>
      </dependency>
      <dependency>
        <groupId>org.postgresql</groupId>
        <artifactId>postgresql</artifactId>
        <version>${postgresql.version}</version>
        <exclusions>
          <!-- Annotations for a compiler that nobody here runs. -->
          <exclusion>
            <groupId>org.checkerframework</groupId>
            <artifactId>checker-qual</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.zaxxer</groupId>
        <artifactId>HikariCP</artifactId>
        <version>${hikaricp.version}</version>
      </dependency>
      <dependency>
        <groupId>org.flywaydb</groupId>
        <artifactId>flyway-core</artifactId>
        <version>${flyway.version}</version>
      </dependency>
      <dependency>
        <groupId>org.flywaydb</groupId>
        <artifactId>flyway-database-postgresql</artifactId>
        <version>${flyway.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.flywaydb</groupId>
            <artifactId>flyway-database-cockroachdb</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.jdbi</groupId>
        <artifactId>jdbi3-core</artifactId>
        <version>${jdbi.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.shredzone.acme4j</groupId>
        <artifactId>acme4j-client</artifactId>
        <version>${acme4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.eatthepath</groupId>
        <artifactId>java-otp</artifactId>
        <version>${java-otp.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.zxing</groupId>
        <artifactId>core</artifactId>
        <version>${zxing.version}</version>
      </dependency>
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>oauth2-oidc-sdk</artifactId>
        <version>${nimbus.version}</version>
        <exclusions>
          <!-- Its JSON parser needs ASM only to map JSON to beans, which the SDK doesn't do. -->
          <exclusion>
            <groupId>org.ow2.asm</groupId>
            <artifactId>asm</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>nimbus-jose-jwt</artifactId>
        <version>${nimbus-jose-jwt.version}</version>
      </dependency>
      <dependency>
        <groupId>org.eclipse.angus</groupId>
        <artifactId>angus-mail</artifactId>
        <version>${angus-mail.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.davidmoten</groupId>
        <artifactId>subethasmtp</artifactId>
        <version>7.2.2</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>com.googlecode.lanterna</groupId>
        <artifactId>lanterna</artifactId>
        <version>${lanterna.version}</version>
      </dependency>
      <!-- The MCP SDK asks for a release candidate. -->
      <dependency>
        <groupId>io.projectreactor</groupId>
        <artifactId>reactor-core</artifactId>
        <version>${reactor.version}</version>
      </dependency>
      <!-- Reads manifests as strictly as Kubernetes does. Without what it needs to talk to one. -->
      <dependency>
        <groupId>io.kubernetes</groupId>
        <artifactId>client-java</artifactId>
        <version>${kubernetes-client.version}</version>
        <scope>test</scope>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.kubernetes</groupId>
        <artifactId>client-java-api</artifactId>
        <version>${kubernetes-client.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>${snakeyaml.version}</version>
        <scope>test</scope>
      </dependency>
      <!-- Checks the types in the browser client's scripts. -->
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>typescript</artifactId>
        <version>6.0.3</version>
        <scope>test</scope>
      </dependency>
      <!-- Without the 200 MB of Node.js for all systems: tests use the one on the machine. -->
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>1.66.1</version>
        <scope>test</scope>
        <exclusions>
          <exclusion>
            <groupId>com.microsoft.playwright</groupId>
            <artifactId>driver-bundle</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- For its script, which finds what people with disabilities can't use. -->
      <dependency>
        <groupId>com.deque.html.axe-core</groupId>
        <artifactId>playwright</artifactId>
        <version>4.11.3</version>
        <scope>test</scope>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Only for its linearizability verifier. Other libraries bring other versions of the excluded ones. -->
      <dependency>
        <groupId>org.jetbrains.lincheck</groupId>
        <artifactId>lincheck</artifactId>
        <version>${lincheck.version}</version>
        <scope>test</scope>
        <exclusions>
          <exclusion>
            <groupId>net.bytebuddy</groupId>
            <artifactId>byte-buddy</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.jetbrains</groupId>
            <artifactId>annotations</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.jetbrains.kotlin</groupId>
            <artifactId>kotlin-stdlib-common</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
        <scope>test</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <directory>${project.basedir}/../node/src/shared-test/resources</directory>
      </testResource>
    </testResources>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <!-- Warnings are errors. Left out: annotations without a processor, and what only
                 matters to code that uses Java serialization, which nothing here does. -->
            <fork>true</fork>
            <executable>${java.home}/bin/javac</executable>
            <compilerArgs>
              <!-- A compiler lives too shortly to be worth compiling itself well. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:+UseSerialGC</arg>
              <arg>-J-Xms1g</arg>
              <arg>-J-XX:+IgnoreUnrecognizedVMOptions</arg>
              <arg>-J-XX:+UseTransparentHugePages</arg>
              <arg>-Xlint:all,-processing,-serial,-classfile</arg>
              <arg>${compiler.on-warning}</arg>
              <arg>-parameters</arg>
            </compilerArgs>
          </configuration>
          <executions>
            <execution>
              <id>default-compile</id>
              <configuration>
                <compileSourceRoots>
                  <compileSourceRoot>${project.build.sourceDirectory}</compileSourceRoot>
                  <!-- Compiled into the node and the client, so that either builds without the other. -->
                  <compileSourceRoot>${project.basedir}/../node/src/shared/java</compileSourceRoot>
                </compileSourceRoots>
              </configuration>
            </execution>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <compileSourceRoots>
                  <compileSourceRoot>${project.build.testSourceDirectory}</compileSourceRoot>
                  <compileSourceRoot>${project.basedir}/../node/src/shared-test/java</compileSourceRoot>
                </compileSourceRoots>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>${jvm.flags} ${jvm.locale} ${jvm.short-lived} ${jvm.test-memory}</argLine>
            <environmentVariables>
              <LC_ALL>${tests.locale}</LC_ALL>
              <!-- The language of the C library's error messages. -->
              <LANGUAGE>en</LANGUAGE>
            </environmentVariables>
            <trimStackTrace>false</trimStackTrace>
            <forkedProcessTimeoutInSeconds>${tests.jvm-timeout-seconds}</forkedProcessTimeoutInSeconds>
            <systemPropertyVariables>
              <tests.quiet>${tests.quiet}</tests.quiet>
              <dchat.benchmark>${dchat.benchmark}</dchat.benchmark>
              <junit.jupiter.execution.timeout.default>${tests.timeout}</junit.jupiter.execution.timeout.default>
              <!-- Pekko's test kit waits only 3 to 10 seconds, and other test classes share the cores. -->
              <pekko.actor.testkit.typed.single-expect-default>30s</pekko.actor.testkit.typed.single-expect-default>
              <pekko.actor.testkit.typed.default-timeout>60s</pekko.actor.testkit.typed.default-timeout>
              <pekko.actor.testkit.typed.system-shutdown-default>60s</pekko.actor.testkit.typed.system-shutdown-default>
            </systemPropertyVariables>
            <!-- With -Dtest=Name, the executions without such a test have nothing to do. -->
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>com.google.cloud.tools</groupId>
          <artifactId>jib-maven-plugin</artifactId>
          <version>3.5.4</version>
        </plugin>
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <executions>
            <execution>
              <phase>package</phase>
              <goals>
                <goal>shade</goal>
              </goals>
              <configuration>
                <createDependencyReducedPom>false</createDependencyReducedPom>
                <shadedArtifactAttached>true</shadedArtifactAttached>
                <filters>
                  <filter>
                    <artifact>*:*</artifact>
                    <excludes>
                      <exclude>META-INF/*.SF</exclude>
                      <exclude>META-INF/*.DSA</exclude>
                      <exclude>META-INF/*.RSA</exclude>
                      <exclude>META-INF/resources/webjars/prismjs/**</exclude>
                      <!-- They would pass for DChat's own. THIRD-PARTY-NOTICES.txt has their texts. -->
                      <exclude>META-INF/NOTICE*</exclude>
                      <exclude>META-INF/LICENSE.*</exclude>
                      <exclude>META-INF/MANIFEST.MF</exclude>
                      <exclude>module-info.class</exclude>
                      <exclude>META-INF/versions/*/module-info.class</exclude>
                    </excludes>
                  </filter>
                  <filter>
                    <artifact>io.projectreactor:*</artifact>
                    <excludes>
                      <exclude>META-INF/LICENSE</exclude>
                    </excludes>
                  </filter>
                  <filter>
                    <artifact>com.fasterxml.*:*</artifact>
                    <excludes>
                      <exclude>META-INF/LICENSE</exclude>
                    </excludes>
                  </filter>
                </filters>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <!-- What is inside a jar, with versions, licences and checksums: target/*-sbom.json. -->
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
          <executions>
            <execution>
              <id>bill-of-materials</id>
              <phase>package</phase>
              <goals>
                <goal>makeBom</goal>
              </goals>
              <configuration>
                <schemaVersion>1.6</schemaVersion>
                <outputFormat>json</outputFormat>
                <outputName>${project.artifactId}-sbom</outputName>
                <includeTestScope>false</includeTestScope>
                <includeLicenseText>false</includeLicenseText>
                <!-- The same sources make the same file. -->
                <includeBomSerialNumber>false</includeBomSerialNumber>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
          <executions>
            <!-- Puts the licences of all libraries into the jar. Fails if one is unknown. -->
            <execution>
              <id>notices</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>exec</goal>
              </goals>
              <configuration>
                <executable>${java.home}/bin/java</executable>
                <classpathScope>runtime</classpathScope>
                <arguments>
                  <argument>-XX:TieredStopAtLevel=1</argument>
                  <argument>-XX:+UseSerialGC</argument>
                  <argument>${project.basedir}/../conf/package/Notices.java</argument>
                  <argument>${project.basedir}/..</argument>
                  <argument>${project.build.outputDirectory}</argument>
                  <classpath />
                </arguments>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>the-build-needs</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>DChat needs Maven 3.10 or newer: https://maven.apache.org/download.cgi</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>DChat needs JDK 25 or newer. Set JAVA_HOME to its folder.</message>
                </requireJavaVersion>
                <!-- One version of each library, whoever asks for it: what was tested is what runs. -->
                <dependencyConvergence />
                <requireUpperBoundDeps />
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Huge pages save the tests a tenth of their time. -->
      <id>linux</id>
      <activation>
        <os>
          <name>linux</name>
        </os>
      </activation>
      <properties>
        <jvm.huge-pages>-XX:+UseTransparentHugePages</jvm.huge-pages>
        <tests.locale>C.UTF-8</tests.locale>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Prelease package makes the files of a release in target/release. -->
      <id>release</id>
      <modules>
        <module>conf/package</module>
      </modules>
      <properties>
        <compiler.on-warning>-nowarn</compiler.on-warning>
        <cyclonedx.skip>false</cyclonedx.skip>
        <former-libraries.phase>prepare-package</former-libraries.phase>
        <!-- mvn verify runs them. -->
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Pformat process-sources rewrites the sources in place. -->
      <id>format</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>format</id>
                <inherited>false</inherited>
                <phase>process-sources</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${project.basedir}/.ci/format</executable>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The tests that mvn verify leaves out. .ci/run narrows them with -Dtests.selected. -->
      <id>thorough</id>
      <properties>
        <tests.selected>gate | extended</tests.selected>
        <!-- Several of these run a cluster in the tests' JVM. -->
        <tests.at-once>4</tests.at-once>
        <!-- The optimizing compiler pays off for thousands of simulated minutes. -->
        <jvm.simulation>-XX:+UseParallelGC ${jvm.huge-pages}</jvm.simulation>
      </properties>
    </profile>
    <profile>
      <!-- mvn verify -Pbenchmark runs the tests that measure something, at full size and one at a time. -->
      <id>benchmark</id>
      <properties>
        <dchat.benchmark>true</dchat.benchmark>
        <tests.selected>benchmark</tests.selected>
        <tests.at-once>1</tests.at-once>
        <tests.clusters-at-once>1</tests.clusters-at-once>
        <tests.quiet>false</tests.quiet>
        <tests.timeout>24 h</tests.timeout>
        <tests.jvm-timeout-seconds>0</tests.jvm-timeout-seconds>
        <jvm.short-lived />
      </properties>
    </profile>
    <profile>
      <!-- -Dtest=Name runs that test and shows its output. It may be a soak test, so it has a day. -->
      <id>named-test</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <tests.selected>any() | none()</tests.selected>
        <tests.quiet>false</tests.quiet>
        <tests.timeout>24 h</tests.timeout>
        <tests.jvm-timeout-seconds>0</tests.jvm-timeout-seconds>
        <jvm.simulation>-XX:+UseParallelGC ${jvm.huge-pages}</jvm.simulation>
      </properties>
    </profile>
  </profiles>
</project>
