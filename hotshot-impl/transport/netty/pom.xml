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

  <artifactId>hotshot-transport-netty</artifactId>
  <name>hotshot-transport-netty</name>
  <description>Connection code shared by the TCP transports, and their copy of Netty. It has no public API.</description>

  <dependencies>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-api</artifactId>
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
      <!-- Netty logs through it. -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Applications may have their own version of Netty; see doc/design/packaging.md#relocated-libraries. -->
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
                      <include>io.netty:*</include>
                    </includes>
                  </artifactSet>
                  <relocations>
                    <relocation>
                      <pattern>io.netty</pattern>
                      <shadedPattern>io.hotshot4j.transport.netty.internal.shaded</shadedPattern>
                    </relocation>
                    <relocation>
                      <pattern>jdk.jfr.FlightRecorder</pattern>
                      <shadedPattern>io.hotshot4j.transport.netty.internal.NoFlightRecorder</shadedPattern>
                      <excludes>
                        <exclude>jdk.jfr.FlightRecorderListener</exclude>
                      </excludes>
                    </relocation>
                    <relocation>
                      <pattern>java.lang.ThreadLocal</pattern>
                      <shadedPattern>io.hotshot4j.transport.netty.internal.SoftThreadLocal</shadedPattern>
                    </relocation>
                  </relocations>
                  <!-- Leaves out the compiled module descriptor; the next plugin adds another. -->
                  <transformers combine.self="override"/>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- javac cannot export the relocated packages, which exist only after shading. -->
            <groupId>org.moditect</groupId>
            <artifactId>moditect-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>package</phase>
                <goals><goal>add-module-info</goal></goals>
                <configuration>
                  <overwriteExistingFiles>true</overwriteExistingFiles>
                  <jvmVersion>base</jvmVersion>
                  <module>
                    <moduleInfoSource>
                    module io.hotshot4j.transport.netty {
                      requires static transitive org.jspecify;
                      requires io.hotshot4j.api;
                      requires java.logging;
                      requires jdk.unsupported;
                      requires org.slf4j;
                      exports io.hotshot4j.transport.netty.internal
                          to io.hotshot4j.transport.cdn, io.hotshot4j.transport.tcp;
                      exports io.hotshot4j.transport.netty.internal.tls
                          to io.hotshot4j.transport.cdn, io.hotshot4j.transport.tcp;
                      exports io.hotshot4j.transport.netty.internal.shaded.bootstrap
                          to io.hotshot4j.transport.cdn, io.hotshot4j.transport.tcp;
                      exports io.hotshot4j.transport.netty.internal.shaded.buffer
                          to io.hotshot4j.transport.cdn, io.hotshot4j.transport.tcp;
                      exports io.hotshot4j.transport.netty.internal.shaded.channel
                          to io.hotshot4j.transport.cdn, io.hotshot4j.transport.tcp;
                      exports io.hotshot4j.transport.netty.internal.shaded.channel.group
                          to io.hotshot4j.transport.cdn, io.hotshot4j.transport.tcp;
                      exports io.hotshot4j.transport.netty.internal.shaded.channel.nio
                          to io.hotshot4j.transport.cdn, io.hotshot4j.transport.tcp;
                      exports io.hotshot4j.transport.netty.internal.shaded.channel.socket
                          to io.hotshot4j.transport.cdn, io.hotshot4j.transport.tcp;
                      exports io.hotshot4j.transport.netty.internal.shaded.channel.socket.nio
                          to io.hotshot4j.transport.cdn, io.hotshot4j.transport.tcp;
                      exports io.hotshot4j.transport.netty.internal.shaded.util
                          to io.hotshot4j.transport.cdn, io.hotshot4j.transport.tcp;
                      exports io.hotshot4j.transport.netty.internal.shaded.util.concurrent
                          to io.hotshot4j.transport.cdn, io.hotshot4j.transport.tcp;
                      exports io.hotshot4j.transport.netty.internal.shaded.util.internal
                          to io.hotshot4j.transport.cdn, io.hotshot4j.transport.tcp;
                    }
                    </moduleInfoSource>
                  </module>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
