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
  <artifactId>vedette-cluster</artifactId>
  <name>Vedette: local clusters and admin client</name>

  <dependencies>
    <dependency>
      <groupId>io.vedette</groupId>
      <artifactId>vedette-protocol</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.vedette</groupId>
      <artifactId>vedette-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.vedette</groupId>
      <artifactId>vedette-transport</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.vedette</groupId>
      <artifactId>vedette-control</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.vedette</groupId>
      <artifactId>vedette-http</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
  </dependencies>
</project>
