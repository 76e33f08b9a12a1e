<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hotshot4j</groupId>
    <artifactId>hotshot-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>hotshot-examples</artifactId>
  <packaging>pom</packaging>
  <description>Complete programs built on the library. Not published.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <modules>
    <module>contracts</module>
    <module>evm-node</module>
    <module>hello-consensus</module>
    <module>l2-adaptor</module>
    <module>ledger</module>
    <module>sequencer</module>
  </modules>
</project>
