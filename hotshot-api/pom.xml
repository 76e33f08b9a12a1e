<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hotshot4j</groupId>
    <artifactId>hotshot-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>hotshot-api</artifactId>
  <name>hotshot-api</name>
  <description>The node API, its value types, and the application, storage and cryptography SPIs.</description>

  <dependencies>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>transport-spi</artifactId>
    </dependency>
  </dependencies>
</project>
