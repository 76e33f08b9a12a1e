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

  <artifactId>hotshot-runtime-sim</artifactId>
  <name>hotshot-runtime-sim</name>
  <description>Seeded simulation of complete nodes: the real runtime and storage on a simulated network, disk and clock.</description>

  <properties>
    <!-- Nodes that are made to fail say so; thousands of them are no news. -->
    <test.log>off</test.log>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-support</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-ethereum-support</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-state</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-rollup</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-storage</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-crypto</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-sim</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-query</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <!-- For the checkers of the runtime itself, which run on the class path only. -->
                <arg>--add-exports=io.hotshot4j.runtime/io.hotshot4j.runtime.internal.record=io.hotshot4j.runtimesim</arg>
                <arg>--add-exports=io.hotshot4j.runtime/io.hotshot4j.runtime.internal.wire=io.hotshot4j.runtimesim</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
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
        <dependency>
          <!-- For the advice that "recover" prints. -->
          <groupId>io.hotshot4j</groupId>
          <artifactId>hotshot-program-support</artifactId>
          <scope>test</scope>
          <exclusions>
            <exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
    <!-- The slow tier runs long enough for the optimizing compiler to pay off; the fast tier does not. -->
    <profile>
      <id>slow</id>
      <properties><argLine>${test.jvm}</argLine></properties>
    </profile>
    <profile>
      <id>full</id>
      <activation><property><name>test</name></property></activation>
      <properties><argLine>${test.jvm}</argLine></properties>
    </profile>
  </profiles>
</project>
