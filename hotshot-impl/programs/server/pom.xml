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

  <artifactId>hotshot-rollup-server</artifactId>
  <name>hotshot-rollup-server</name>
  <description>Makes a state machine a program, with an HTTP API and commands for operators.</description>

  <properties>
    <test.without>slf4j-simple</test.without>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-rollup</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-program-support</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-micrometer</artifactId>
    </dependency>
    <dependency>
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <directory>src/main/js</directory>
        <includes><include>*.js</include></includes>
        <targetPath>io/hotshot4j/server/internal/web</targetPath>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes><include>LICENSE</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}/.mvn</directory>
        <includes><include>pom.properties</include></includes>
        <filtering>true</filtering>
        <targetPath>META-INF/maven/${project.groupId}/${project.artifactId}</targetPath>
      </resource>
    </resources>
  </build>

  <profiles>
    <profile>
      <!-- "mvn -Dpublish" does not build the test harness. -->
      <id>unpublished</id>
      <activation><property><name>!publish</name></property></activation>
      <dependencies>
        <dependency>
          <groupId>io.hotshot4j</groupId>
          <artifactId>hotshot-process</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
