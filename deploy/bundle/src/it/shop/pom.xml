<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- An application that tests itself with Vedette, and the source of the manual's Java examples. It is not a module,
       so it gets only what Maven resolves for it. SpringBootIT runs it with each profile. -->
  <groupId>com.example</groupId>
  <artifactId>shop</artifactId>
  <version>1.0</version>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-data-redis</artifactId>
    </dependency>
    <dependency>
      <!-- Brings the Prometheus client in Spring Boot's version. -->
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency>
      <groupId>org.redisson</groupId>
      <artifactId>redisson</artifactId>
      <version>${redisson.version}</version>
    </dependency>
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <version>8.0.2</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.basedir}/src/test/java</root>
                <root>${project.basedir}/${boot.directory}/src/test/java</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- With Netty 4.1 and JUnit 5. The embedded server comes from the cluster's artifact. -->
      <id>boot-3</id>
      <properties>
        <boot.version>3.5.16</boot.version>
        <boot.directory>boot-3</boot.directory>
        <redisson.version>3.52.0</redisson.version>
      </properties>
      <dependencies>
        <dependency>
          <groupId>io.vedette</groupId>
          <artifactId>vedette-embedded-cluster</artifactId>
          <version>${vedette.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- With Netty 4.2 and JUnit 6. The embedded server comes from vedette-node, which is first on the class path. -->
      <id>boot-4</id>
      <properties>
        <boot.version>4.2.1</boot.version>
        <boot.directory>boot-4</boot.directory>
        <redisson.version>4.9.0</redisson.version>
      </properties>
      <dependencies>
        <dependency>
          <groupId>io.vedette</groupId>
          <artifactId>vedette-node</artifactId>
          <version>${vedette.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vedette</groupId>
          <artifactId>vedette-embedded-cluster</artifactId>
          <version>${vedette.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
