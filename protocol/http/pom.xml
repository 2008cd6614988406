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
  <artifactId>vedette-http</artifactId>
  <name>Vedette: HTTP port, metrics and dashboard</name>

  <dependencies>
    <dependency>
      <groupId>io.vedette</groupId>
      <artifactId>vedette-auth</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.vedette</groupId>
      <artifactId>vedette-control</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exposition-textformats</artifactId>
    </dependency>
  </dependencies>
</project>
