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

  <artifactId>hotshot-transport-cdn</artifactId>
  <name>hotshot-transport-cdn</name>
  <description>The CDN server, which bootstraps a network and relays its frames, and the transport that connects to it.</description>

  <properties>
    <!-- Without the optimizing compiler, the JDK's cipher is too slow for the tests' full blocks. -->
    <argLine>${test.jvm}</argLine>
  </properties>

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
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-transport-netty</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-buffer</artifactId>
      <optional>${copied}</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-common</artifactId>
      <optional>${copied}</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport</artifactId>
      <optional>${copied}</optional>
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

  <profiles>
    <profile>
      <!-- The published jar uses the relocated Netty in hotshot-transport-netty;
           see doc/design/packaging.md#relocated-libraries. -->
      <id>publish</id>
      <activation><property><name>publish</name></property></activation>
      <properties>
        <maven.jar.forceCreation>true</maven.jar.forceCreation>
      </properties>
      <build>
        <!-- A later build without this profile must not mistake the relocated jar for its own. -->
        <finalName>${project.artifactId}-published</finalName>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <!-- That module's jar is already relocated, so compile against its original classes. -->
                <arg>--patch-module=io.hotshot4j.transport.netty=${project.basedir}/../netty/target/classes</arg>
              </compilerArgs>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-shade-plugin</artifactId>
            <executions>
              <execution>
                <phase>package</phase>
                <goals><goal>shade</goal></goals>
                <configuration>
                  <artifactSet>
                    <includes>
                      <include>io.hotshot4j:hotshot-transport-cdn</include>
                    </includes>
                  </artifactSet>
                  <relocations>
                    <relocation>
                      <pattern>io.netty</pattern>
                      <shadedPattern>io.hotshot4j.transport.netty.internal.shaded</shadedPattern>
                    </relocation>
                  </relocations>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
