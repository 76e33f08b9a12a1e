<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hotshot4j</groupId>
    <artifactId>hotshot-examples</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>hotshot-hello-consensus</artifactId>
  <description>The smallest complete example, in which four nodes in one JVM agree on a greeting. Also contains an exchange for outside wallets, an application with account balances, and the code shown in the guides.</description>

  <properties>
    <test.exports>SOFTHSM2_CONF='${project.build.directory}/softhsm2.conf'</test.exports>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-rollup-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot4j</artifactId>
    </dependency>
    <!-- The remaining dependencies are for the guides; the greeting example does not need them. -->
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-transport-nats</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-micrometer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-rollup</artifactId>
    </dependency>
    <dependency>
      <!-- Installs anvil for the demo. -->
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-contracts</artifactId>
    </dependency>
    <!-- snippet:pkcs11 -->
    <dependency>
      <groupId>org.xipki</groupId>
      <artifactId>ipkcs11wrapper</artifactId>
      <version>1.0.9</version>
    </dependency>
    <!-- end:pkcs11 -->
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- snippet:simulator -->
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-runtime-sim</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- end:simulator -->
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-process</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>hotshot-hello-consensus</finalName>
    <plugins>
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
        <!-- What examples/demo runs for the exchange. -->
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
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <!-- Isolates the tests from any SoftHSM tokens on this machine. -->
            <SOFTHSM2_CONF>${project.build.directory}/softhsm2.conf</SOFTHSM2_CONF>
          </environmentVariables>
          <excludes>
            <exclude>**/process/*Test.java</exclude>
            <exclude>**/TutorialTest.java</exclude>
          </excludes>
        </configuration>
      </plugin>
      <plugin>
        <!-- These tests need the packaged jars. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <includes combine.children="append">
            <include>**/TutorialTest.java</include>
          </includes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
