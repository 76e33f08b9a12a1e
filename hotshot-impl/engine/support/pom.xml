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

  <artifactId>hotshot-support</artifactId>
  <name>hotshot-support</name>
  <description>Files, locks, text, JSON and threads that the other modules share. It has no public API.</description>

  <dependencies>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-api</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
      <optional>${copied}</optional>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Hosts have a Jackson of their own; see doc/design/packaging.md#relocated-libraries. -->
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
            <artifactId>maven-shade-plugin</artifactId>
            <executions>
              <execution>
                <phase>package</phase>
                <goals><goal>shade</goal></goals>
                <configuration>
                  <artifactSet>
                    <includes>
                      <include>tools.jackson.core:jackson-core</include>
                    </includes>
                  </artifactSet>
                  <relocations>
                    <relocation>
                      <pattern>tools.jackson.core</pattern>
                      <shadedPattern>io.hotshot4j.support.internal.jackson</shadedPattern>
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
