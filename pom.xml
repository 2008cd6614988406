<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.vedette</groupId>
  <artifactId>vedette</artifactId>
  <version>0.11.0</version>
  <packaging>pom</packaging>
  <name>Vedette</name>

  <modules>
    <module>deploy/testkit</module>
    <module>protocol/runtime</module>
    <module>protocol/offheap</module>
    <module>protocol</module>
    <module>protocol/auth</module>
    <module>protocol/transport</module>
    <module>protocol/client</module>
    <module>protocol/control</module>
    <module>protocol/http</module>
    <module>node/store</module>
    <module>node/lua</module>
    <module>node/proxy</module>
    <module>node</module>
    <module>sentinel/backup</module>
    <module>sentinel</module>
    <module>deploy/cluster</module>
    <module>deploy/embedded</module>
    <module>deploy/bundle</module>
    <module>deploy/bench</module>
    <module>deploy/drill</module>
    <module>deploy/cli</module>
    <module>deploy</module>
    <module>deploy/tests</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed timestamp makes the jars reproducible. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <java.release>25</java.release>
    <!-- Exactly 2.8.5: its license became Apache 2.0 on 2026-09-20; later releases are still under the BSL. -->
    <akka.version>2.8.5</akka.version>
    <scala.binary>2.13</scala.binary>
    <!-- 4.2.19 and 4.2.20 were published without their native jars. -->
    <netty.version>4.2.22.Final</netty.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>
    <hash4j.version>0.32.0</hash4j.version>
    <picocli.version>4.7.7</picocli.version>
    <prometheus.version>1.10.0</prometheus.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <!-- The author of jqwik restricts who may use 1.10 and later. -->
    <jqwik.version>1.9.3</jqwik.version>
    <archunit.version>1.5.1</archunit.version>
    <kubernetes-client.version>27.0.1</kubernetes-client.version>
    <jazzer.version>0.30.0</jazzer.version>
    <jedis.version>8.0.2</jedis.version>
    <lettuce.version>7.9.0.RELEASE</lettuce.version>
    <redisson.version>4.9.0</redisson.version>
    <spring-integration.version>7.2.1</spring-integration.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <!-- On busy cores, the C2 compiler takes more time than it saves, even in the simulations. Test JVMs share a
         directory, so jqwik keeps no file. Lettuce supports only Netty's older native transports. A test that hangs
         in a socket cannot be interrupted, so it fails from another thread. In the other mode, JUnit fails a class if its
         timer takes 5 s to stop. A busy machine can exceed that, and Akka's default timeouts. -->
    <test.jvm.flags>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseCompactObjectHeaders
      -XX:+UseSerialGC ${test.jvm.huge-pages} -Xms600m -Xmn300m -Xmx1g -Xss8m
      --sun-misc-unsafe-memory-access=allow
      --add-opens java.base/jdk.internal.misc=ALL-UNNAMED
      --add-exports java.base/jdk.internal.vm=ALL-UNNAMED
      --enable-native-access=ALL-UNNAMED
      ${compiler.exports}
      -Djqwik.reporting.onlyfailures=true -Djqwik.database=
      -Djunit.jupiter.execution.timeout.thread.mode.default=SEPARATE_THREAD
      -Dakka.actor.testkit.typed.default-timeout=60s -Dakka.actor.testkit.typed.single-expect-default=60s
      -Dakka.actor.testkit.typed.system-shutdown-default=60s
      -Dio.lettuce.core.epoll=false -Dio.lettuce.core.iouring=false
      "-Dlogback.configurationFile=${maven.multiModuleProjectDirectory}/deploy/rules/logback-test.xml"</test.jvm.flags>
    <test.jvm.huge-pages/>
    <!-- With -am, -Dtest=X names a class that most modules do not have. The profile named-tests checks the whole build. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <!-- The coverage profile sets this to JaCoCo's agent. -->
    <coverage.agent/>
    <!-- FormatTest runs google-java-format, which needs javac's internal packages. -->
    <compiler.exports>--add-exports jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED
      --add-exports jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED
      --add-exports jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED
      --add-exports jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED
      --add-exports jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED
      --add-exports jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED
      --add-exports jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</compiler.exports>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <!-- Overrides jqwik's JUnit Platform version, which is too old for Jupiter 6. -->
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-actor-typed_${scala.binary}</artifactId>
        <version>${akka.version}</version>
      </dependency>
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-cluster-typed_${scala.binary}</artifactId>
        <version>${akka.version}</version>
        <exclusions>
          <!-- Needed only for Akka's durable distributed data, which Vedette does not use. -->
          <exclusion>
            <groupId>org.lmdbjava</groupId>
            <artifactId>lmdbjava</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-persistence-typed_${scala.binary}</artifactId>
        <version>${akka.version}</version>
      </dependency>
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-slf4j_${scala.binary}</artifactId>
        <version>${akka.version}</version>
      </dependency>
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-actor-testkit-typed_${scala.binary}</artifactId>
        <version>${akka.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <!-- Pins all Netty jars to one version, even if a client library depends on another. -->
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>bom</artifactId>
        <version>${aws-sdk.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.dynatrace.hash4j</groupId>
        <artifactId>hash4j</artifactId>
        <version>${hash4j.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vedette</groupId>
        <artifactId>vedette-testkit</artifactId>
        <version>${project.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.junit.jupiter</groupId>
        <artifactId>junit-jupiter</artifactId>
        <version>${junit.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <!-- Validates manifests against the schema; it never connects to a cluster. -->
        <groupId>io.kubernetes</groupId>
        <artifactId>client-java-api</artifactId>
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
        <groupId>com.code-intelligence</groupId>
        <artifactId>jazzer</artifactId>
        <version>${jazzer.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>redis.clients</groupId>
        <artifactId>jedis</artifactId>
        <version>${jedis.version}</version>
      </dependency>
      <dependency>
        <groupId>io.lettuce</groupId>
        <artifactId>lettuce-core</artifactId>
        <version>${lettuce.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.redisson</groupId>
        <artifactId>redisson</artifactId>
        <version>${redisson.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.springframework.integration</groupId>
        <artifactId>spring-integration-redis</artifactId>
        <version>${spring-integration.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>com.google.googlejavaformat</groupId>
        <artifactId>google-java-format</artifactId>
        <version>${google-java-format.version}</version>
        <scope>test</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
    </dependency>
    <dependency>
      <!-- Used by the lint tests in deploy/rules. -->
      <groupId>com.google.googlejavaformat</groupId>
      <artifactId>google-java-format</artifactId>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <release>${java.release}</release>
          <parameters>true</parameters>
          <proc>none</proc>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <!-- The path warning is off because manifests of third-party jars refer to missing jars. -->
            <arg>-Xlint:all,-path</arg>
            <arg>-Werror</arg>
            <!-- By default each concatenation generates classes on first use, which delays rare paths such as failover. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <execution>
            <id>rules-for-sources</id>
            <inherited>false</inherited>
            <goals>
              <goal>testCompile</goal>
            </goals>
            <configuration>
              <compileSourceRoots>
                <root>${project.basedir}/deploy/rules/src/test/java</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>@{coverage.agent} ${test.jvm.flags}</argLine>
          <trimStackTrace>false</trimStackTrace>
          <environmentVariables>
            <!-- Some tests match operating system messages, which depend on the locale. -->
            <LC_ALL>C.UTF-8</LC_ALL>
            <LANGUAGE>en</LANGUAGE>
            <VEDETTE_WARM_UP>never</VEDETTE_WARM_UP>
          </environmentVariables>
          <!-- No test may contact a metadata service. -->
          <excludedEnvironmentVariables>VEDETTE_S3_ROLE</excludedEnvironmentVariables>
        </configuration>
        <executions>
          <execution>
            <!-- Lints the sources of all modules. It belongs to the parent, so -am runs it for any module. -->
            <id>rules-for-sources</id>
            <inherited>false</inherited>
            <goals>
              <goal>test</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <inherited>false</inherited>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>${java.release}</version>
                  <message>The build needs JDK ${java.release} or newer. Set JAVA_HOME to its directory.</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>The build needs Maven 3.10 or newer; see https://maven.apache.org/install.html</message>
                </requireMavenVersion>
                <requireProperty>
                  <property>akka.version</property>
                  <regex>2\.8\.5</regex>
                  <regexMessage>Keep Akka at 2.8.5: later releases are not yet under the Apache License 2.0.</regexMessage>
                </requireProperty>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The JVMs of other systems reject this flag. -->
      <id>linux</id>
      <activation>
        <os>
          <name>Linux</name>
        </os>
      </activation>
      <properties>
        <test.jvm.huge-pages>-XX:+UseTransparentHugePages</test.jvm.huge-pages>
      </properties>
    </profile>
    <profile>
      <!-- Fails if -Dtest matches no test in any module. Surefire itself can only require a match in every module. -->
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <!-- A format that find(1) reads on Linux and macOS. -->
        <maven.build.timestamp.format>yyyy-MM-dd HH:mm:ss 'UTC'</maven.build.timestamp.format>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <version>3.8.1</version>
            <executions>
              <execution>
                <id>a-named-test-has-run</id>
                <phase>test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${skipTests}</skip>
                  <executable>${maven.multiModuleProjectDirectory}/deploy/rules/require-named-test.sh</executable>
                  <arguments>
                    <argument>${test}</argument>
                    <argument>${maven.build.timestamp}</argument>
                    <argument>${project.basedir}/pom.xml</argument>
                    <argument>modules: ${reactorProjects}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Writes each module's unit test coverage to its target/site/jacoco/index.html. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <executions>
              <execution>
                <id>agent</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <propertyName>coverage.agent</propertyName>
                  <includes>
                    <include>io.vedette.*</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <id>report</id>
                <phase>test</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
