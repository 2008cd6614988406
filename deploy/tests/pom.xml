<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.vedette</groupId>
    <artifactId>vedette</artifactId>
    <version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>vedette-tests</artifactId>
  <name>Vedette: system tests</name>

  <properties>
    <!-- JUnit tag expression that selects the *IT tests; empty selects all. -->
    <it.groups/>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.vedette</groupId>
      <artifactId>vedette-deploy</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.kubernetes</groupId>
      <artifactId>client-java-api</artifactId>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer</artifactId>
    </dependency>
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.lettuce</groupId>
      <artifactId>lettuce-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.redisson</groupId>
      <artifactId>redisson</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.integration</groupId>
      <artifactId>spring-integration-redis</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vedette</groupId>
      <artifactId>vedette-testkit</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- No other module runs beside this one. -->
          <forkCount>2</forkCount>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <!-- Lettuce supports only Netty's older native transports, so it uses NIO. -->
          <argLine>${test.jvm.flags} -Dio.lettuce.core.epoll=false -Dio.lettuce.core.iouring=false</argLine>
          <groups>${it.groups}</groups>
          <!-- Two classes run at a time. On two cores, a third one saves no time and starves the others. -->
          <forkCount>2</forkCount>
          <!-- Starts the longest class, ApplicationsIT, first, so that both forks finish together. -->
          <runOrder>alphabetical</runOrder>
          <trimStackTrace>false</trimStackTrace>
          <environmentVariables>
            <!-- Some tests match operating system messages, which depend on the locale. -->
            <LC_ALL>C.UTF-8</LC_ALL>
            <LANGUAGE>en</LANGUAGE>
            <!-- Applies to every process that tests start, except those of TestServer.start. -->
            <VEDETTE_JVM_OPTS>${test.compiler}</VEDETTE_JVM_OPTS>
            <!-- Each fork has its own ports, so that it cannot take the port of a process that the other one restarts. -->
            <VEDETTE_PORTS>${surefire.forkNumber}1000-${surefire.forkNumber}5999</VEDETTE_PORTS>
          </environmentVariables>
          <!-- No test may contact a metadata service. -->
          <excludedEnvironmentVariables>VEDETTE_S3_ROLE</excludedEnvironmentVariables>
          <!-- Stops a hung run. This is twice the usual duration of the tests. -->
          <forkedProcessTimeoutInSeconds>4200</forkedProcessTimeoutInSeconds>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The full suite starts so many JVMs that building the startup caches first saves time. -->
      <id>startup-caches</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <version>3.5.1</version>
            <executions>
              <execution>
                <id>record-starts</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${project.basedir}/../vedette</executable>
                  <arguments>
                    <argument>record</argument>
                  </arguments>
                  <environmentVariables>
                    <VEDETTE_BUILD>never</VEDETTE_BUILD>
                    <VEDETTE_JVM_OPTS>${test.compiler}</VEDETTE_JVM_OPTS>
                  </environmentVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
