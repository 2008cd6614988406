<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.vedette</groupId>
    <artifactId>vedette</artifactId>
    <version>0.11.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>vedette-embedded-cluster</artifactId>
  <name>Vedette: the embedded cluster and server for applications' tests</name>

  <!-- One jar with Vedette and private copies of its libraries, so that it shares only Akka and SLF4J with an
       application. No module may depend on it. SpringBootIT tests it with the project in src/it. -->

  <properties>
    <!-- deploy/test.sh sets this, because only SpringBootIT needs the jar. -->
    <bundle.skip>false</bundle.skip>
  </properties>

  <dependencies>
    <dependency>
      <!-- Optional, so that an application gets none of the bundled jars a second time. -->
      <groupId>io.vedette</groupId>
      <artifactId>vedette-embedded</artifactId>
      <version>${project.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-cluster-typed_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence-typed_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-slf4j_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise the classes of the previous build's bundle would win over the new ones. -->
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <skip>${bundle.skip}</skip>
          <createDependencyReducedPom>false</createDependencyReducedPom>
          <artifactSet>
            <includes>
              <include>io.vedette</include>
              <include>io.netty</include>
              <include>io.prometheus</include>
              <include>com.dynatrace.hash4j</include>
              <include>info.picocli</include>
            </includes>
          </artifactSet>
          <filters>
            <filter>
              <artifact>*:*</artifact>
              <excludes>
                <!-- These files describe the original jars, and name their classes. -->
                <exclude>META-INF/**</exclude>
                <exclude>module-info.class</exclude>
              </excludes>
            </filter>
          </filters>
          <relocations>
            <relocation>
              <pattern>io.netty</pattern>
              <shadedPattern>io.vedette.shaded.io.netty</shadedPattern>
            </relocation>
            <relocation>
              <pattern>io.prometheus</pattern>
              <shadedPattern>io.vedette.shaded.io.prometheus</shadedPattern>
            </relocation>
            <relocation>
              <pattern>com.dynatrace</pattern>
              <shadedPattern>io.vedette.shaded.com.dynatrace</shadedPattern>
            </relocation>
            <relocation>
              <pattern>picocli</pattern>
              <shadedPattern>io.vedette.shaded.picocli</shadedPattern>
            </relocation>
            <relocation>
              <!-- An application may also depend on vedette-node, whose classes use the application's Netty. Only the
                   packages with public classes keep their names. One expression is twice as fast as five patterns. -->
              <pattern>io.vedette.</pattern>
              <shadedPattern>io.vedette.shaded.</shadedPattern>
              <excludes>
                <exclude>%regex[io/vedette/((embedded|cluster|client)/.*|node/(junit/)?[^/]*)]</exclude>
              </excludes>
            </relocation>
          </relocations>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
