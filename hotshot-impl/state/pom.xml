<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hotshot4j</groupId>
    <artifactId>hotshot-impl</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>hotshot-state</artifactId>
  <name>hotshot-state</name>
  <description>A replicated state machine in one method, with results, exactly-once execution and linearizable reads.</description>

  <dependencies>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-crypto</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-storage</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-transport-memory</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-transport-tcp</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The tests use the PostgreSQL server of hotshot-query, whose test jar "mvn -Dpublish" does not build. -->
      <id>query-fixtures</id>
      <activation><property><name>!publish</name></property></activation>
      <dependencies>
        <dependency>
          <groupId>io.hotshot4j</groupId>
          <artifactId>hotshot-query</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
