<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- An independent project, outside the main build and without its parent POM. examples/guest/run builds it. -->
  <groupId>org.example</groupId>
  <artifactId>guest</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <repositories>
    <repository>
      <id>staged</id>
      <url>file://${staged}</url>
      <snapshots><updatePolicy>always</updatePolicy></snapshots>
    </repository>
  </repositories>

  <!-- snippet:bom -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.hotshot4j</groupId>
        <artifactId>hotshot-bom</artifactId>
        <version>0.9.0</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>
  <!-- end:bom -->

  <dependencies>
    <!-- snippet:starter -->
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot4j</artifactId>
      <version>0.9.0</version>
    </dependency>
    <!-- end:starter -->
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-engine-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-settlement</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-rollup</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-adaptor</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport</artifactId>
      <version>4.1.118.Final</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>lib</id>
            <phase>process-resources</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${lib}/all</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>hosts</id>
            <phase>process-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>3.25.5</version>
                  <outputDirectory>${lib}/old</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>4.33.0</version>
                  <outputDirectory>${lib}/new</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
