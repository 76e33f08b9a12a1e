<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hotshot4j</groupId>
    <artifactId>hotshot-impl</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>hotshot-vid</artifactId>
  <name>hotshot-vid</name>
  <description>Verifiable information dispersal: Reed-Solomon shares under a Merkle commitment.</description>

  <dependencies>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-api</artifactId>
    </dependency>
    <!-- An independent Reed-Solomon code, to check ours. -->
    <dependency>
      <groupId>org.apache.ozone</groupId>
      <artifactId>hdds-erasurecode</artifactId>
      <version>2.2.2</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
