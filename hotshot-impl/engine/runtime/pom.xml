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

  <artifactId>hotshot-runtime</artifactId>
  <name>hotshot-runtime</name>
  <description>Runs a node: threads, event loop, wire codec, transaction pool and node builder.</description>

  <dependencies>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-vid</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-support</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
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
      <artifactId>hotshot-storage</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-transport-memory</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- These tests mostly wait for timers, and every module that is left waits for them. -->
          <forkCount>2</forkCount>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- The classes that protoc generates fail this check. -->
            <arg>-Xlint:-serial</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>generate</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Hosts have a protobuf of their own; see doc/design/packaging.md#relocated-libraries. -->
      <id>publish</id>
      <activation><property><name>publish</name></property></activation>
      <build>
        <!-- A later build without this profile must not mistake the relocated jar for its own. -->
        <finalName>${project.artifactId}-published</finalName>
        <plugins>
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
                      <include>com.google.protobuf:*</include>
                    </includes>
                  </artifactSet>
                  <relocations>
                    <relocation>
                      <pattern>com.google.protobuf</pattern>
                      <shadedPattern>io.hotshot4j.runtime.internal.protobuf</shadedPattern>
                    </relocation>
                  </relocations>
                  <transformers combine.children="append">
                    <!-- Identifies the copy for scanners. Protobuf's jar has no such file. -->
                    <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                      <resource>META-INF/maven/com.google.protobuf/protobuf-java/pom.properties</resource>
                      <file>${project.basedir}/src/main/shaded/protobuf.properties</file>
                    </transformer>
                  </transformers>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
