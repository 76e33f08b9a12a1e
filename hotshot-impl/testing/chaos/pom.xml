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

  <artifactId>hotshot-chaos</artifactId>
  <description>Fault injection and drills for networks of real processes. Not published.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <test.without>slf4j-simple</test.without>
  </properties>

  <dependencies>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-process</artifactId>
    </dependency>
    <dependency>
      <!-- evm-drill extends its demo. It also brings the sequencer, which the scenarios start. -->
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-evm-node</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- For the nodes of bridge-drill. -->
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-rollup</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-state</artifactId>
    </dependency>
    <dependency>
      <!-- Decodes frames, to stop a network at a chosen message. -->
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-client</artifactId>
    </dependency>
    <dependency>
      <!-- Connects to a member with a key that it must refuse. -->
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-transport-tcp</artifactId>
    </dependency>
    <dependency>
      <!-- OwnShareTest runs members on scripted clients. -->
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-evm-node</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-engine-api</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>hotshot-chaos</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <excludes>
            <!-- Run after packaging, see below. -->
            <exclude>**/process/*Test.java</exclude>
            <exclude>**/*DrillTest.java</exclude>
          </excludes>
        </configuration>
      </plugin>
      <plugin>
        <!-- Real processes through the launchers, which need the packaged jars. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <includes combine.children="append">
            <include>**/*DrillTest.java</include>
          </includes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <useUniqueVersions>false</useUniqueVersions>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <!-- What the launchers in examples/bin run. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>launcher-classpath</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <includeScope>runtime</includeScope>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
