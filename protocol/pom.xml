<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.vedette</groupId>
    <artifactId>vedette</artifactId>
    <version>0.11.0</version>
  </parent>
  <artifactId>vedette-protocol</artifactId>
  <name>Vedette: wire and file formats</name>

  <dependencies>
    <dependency>
      <groupId>io.vedette</groupId>
      <artifactId>vedette-runtime</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.vedette</groupId>
      <artifactId>vedette-offheap</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vedette</groupId>
      <artifactId>vedette-testkit</artifactId>
    </dependency>
  </dependencies>
</project>
