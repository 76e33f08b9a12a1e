<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hotshot4j</groupId>
    <artifactId>hotshot-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>hotshot-impl</artifactId>
  <packaging>pom</packaging>
  <name>hotshot-impl</name>
  <description>Everything with behaviour, one jar per part a user may leave out or replace.</description>

  <modules>
    <module>bom</module>
    <module>client</module>
    <module>core</module>
    <module>crypto</module>
    <module>engine-api</module>
    <module>l1</module>
    <module>light</module>
    <module>micrometer</module>
    <module>node</module>
    <module>query</module>
    <module>rollup</module>
    <module>server</module>
    <module>adaptor</module>
    <module>runtime</module>
    <module>settlement</module>
    <module>spring</module>
    <module>starter</module>
    <module>state</module>
    <module>storage</module>
    <module>support</module>
    <module>vid</module>

    <module>transport/cdn</module>
    <module>transport/memory</module>
    <module>transport/nats</module>
    <module>transport/netty</module>
    <module>transport/tcp</module>

    <module>testing/runtime-sim</module>
    <module>testing/sim</module>
    <module>testing/testkit</module>
  </modules>

  <profiles>
    <profile>
      <id>unpublished</id>
      <activation><property><name>!publish</name></property></activation>
      <modules>
        <module>testing/bench</module>
        <module>testing/chaos</module>
        <module>testing/checks</module>
        <module>testing/explore</module>
        <module>testing/fuzz</module>
        <module>testing/process</module>
      </modules>
    </profile>
  </profiles>
</project>
