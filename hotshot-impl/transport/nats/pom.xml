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

  <artifactId>hotshot-transport-nats</artifactId>
  <name>hotshot-transport-nats</name>
  <description>A transport over a NATS cluster.</description>

  <dependencies>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>transport-spi</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-support</artifactId>
    </dependency>
    <dependency>
      <groupId>io.nats</groupId>
      <artifactId>jnats</artifactId>
      <version>2.27.0</version>
      <exclusions>
        <exclusion>
          <!-- It has the same packages as the BouncyCastle that hotshot-crypto uses. -->
          <groupId>org.bouncycastle</groupId>
          <artifactId>bcprov-lts8on</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- For session keys, and for jnats when it logs in with an NKey. -->
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcprov-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-crypto</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
