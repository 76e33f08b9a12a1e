<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hotshot4j</groupId>
    <artifactId>hotshot-examples</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>hotshot-sequencer</artifactId>
  <description>A complete sequencer: CDN server, nodes with an HTTP API, key tool and demo.</description>

  <properties>
    <unsigned.jar>bcprov-${bouncycastle.version}-unsigned.jar</unsigned.jar>
    <image.architecture>amd64</image.architecture>
    <test.without>slf4j-simple</test.without>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-node</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-settlement</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-program-support</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-crypto</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-light</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-query</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-storage</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-transport-cdn</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-transport-nats</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-transport-tcp</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-vid</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-micrometer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency>
      <groupId>io.javalin</groupId>
      <artifactId>javalin</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-query</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hotshot4j</groupId>
      <artifactId>hotshot-process</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>hotshot-sequencer</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The modules that are left wait for this one, so it can use both cores. -->
          <forkCount>2</forkCount>
          <excludes>
            <!-- Run after packaging, see below. -->
            <exclude>**/process/*Test.java</exclude>
          </excludes>
        </configuration>
      </plugin>
      <plugin>
        <!-- Real processes through the launchers, which need the packaged jar. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.hotshot4j.examples.sequencer.cli.SequencerProgram</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <useUniqueVersions>false</useUniqueVersions>
            </manifest>
            <manifestEntries>
              <!-- Precedes the original in lib, which is used if this copy is missing. -->
              <Class-Path>${unsigned.jar}</Class-Path>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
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
      <plugin>
        <!-- The launchers start sooner with an archive of the classes that a start takes. They go on without it. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>class-archive</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property name="made" value="${project.build.directory}/sample"/>
                <!-- The JVM accepts the last archive only if it and all jars are unchanged. -->
                <java classname="io.hotshot4j.examples.sequencer.cli.KeygenProgram" fork="true" outputproperty="loaded">
                  <jvmarg line="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xlog:class+load"/>
                  <jvmarg value="-XX:SharedArchiveFile=${project.build.directory}/classes.jsa"/>
                  <classpath path="${project.build.directory}/${project.build.finalName}.jar"/>
                  <arg value="--version"/>
                </java>
                <condition property="accepted">
                  <contains string="${loaded}" substring="internal.cli.Programs source: shared objects file"/>
                </condition>
                <sequential xmlns:unless="ant:unless" unless:set="accepted">
                  <delete dir="${made}"/>
                  <mkdir dir="${made}"/>
                  <!-- The JVM archives no class of a signed jar, and checks the signature at every start. -->
                  <jar destfile="${made}/unsigned.jar" compress="false">
                    <zipfileset src="${org.bouncycastle:bcprov-jdk18on:jar}" excludes="META-INF/*.MF,META-INF/*.SF,META-INF/*SA"/>
                    <manifest><attribute name="Multi-Release" value="true"/></manifest>
                  </jar>
                  <move file="${made}/unsigned.jar" tofile="${project.build.directory}/${unsigned.jar}"/>
                  <java classname="io.hotshot4j.examples.sequencer.cli.SampleProgram"
                      fork="true" failonerror="false" timeout="120000" output="${made}/log">
                    <jvmarg value="-XX:DumpLoadedClassList=${made}/classes"/>
                    <jvmarg line="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"/>
                    <classpath path="${project.build.directory}/${project.build.finalName}.jar"/>
                    <arg value="${made}/state"/>
                  </java>
                  <!-- A static archive: a dynamic one leaves out old class files, such as picocli's. -->
                  <exec executable="${java.home}/bin/java" failonerror="false" timeout="120000" output="${made}/dump.log">
                    <arg line="-Xshare:dump -Xmx512m -XX:+UseSerialGC"/>
                    <arg value="-XX:SharedClassListFile=${made}/classes"/>
                    <arg value="-XX:SharedArchiveFile=${made}/classes.jsa"/>
                    <arg value="-cp"/>
                    <arg file="${project.build.directory}/${project.build.finalName}.jar"/>
                  </exec>
                  <!-- Whole or not at all: the JVM does not survive half an archive. -->
                  <move file="${made}/classes.jsa" todir="${project.build.directory}" failonerror="false"/>
                </sequential>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- An image with all programs, as a file for docker load: examples/deploy/README.md. -->
      <id>images</id>
      <build>
        <plugins>
          <plugin>
            <groupId>com.google.cloud.tools</groupId>
            <artifactId>jib-maven-plugin</artifactId>
            <version>3.5.4</version>
            <configuration>
              <from>
                <image>${jib.from.image}</image>
                <platforms>
                  <platform><os>linux</os><architecture>${image.architecture}</architecture></platform>
                </platforms>
              </from>
              <to><image>hotshot4j/sequencer</image></to>
              <container>
                <entrypoint><arg>/app/bin/run</arg></entrypoint>
                <args><arg>sequencer</arg></args>
                <environment><LC_ALL>C.UTF-8</LC_ALL></environment>
                <user>10001:10001</user>
                <ports><port>20000</port><port>20001</port><port>20020</port></ports>
                <volumes><volume>/state</volume></volumes>
              </container>
              <extraDirectories>
                <paths><path>${project.basedir}/../deploy/image</path></paths>
                <permissions>
                  <permission><file>/app/bin/*</file><mode>755</mode></permission>
                  <!-- A new volume has the rights of what it is mounted over. -->
                  <permission><file>/state</file><mode>777</mode></permission>
                </permissions>
              </extraDirectories>
              <outputPaths>
                <tar>${project.build.directory}/hotshot4j-sequencer.tar</tar>
              </outputPaths>
            </configuration>
            <executions>
              <execution>
                <phase>package</phase>
                <goals><goal>buildTar</goal></goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
      <properties>
        <jib.from.image>eclipse-temurin:25-jre</jib.from.image>
      </properties>
    </profile>
    <profile>
      <id>arm64</id>
      <activation><os><arch>aarch64</arch></os></activation>
      <properties>
        <image.architecture>arm64</image.architecture>
      </properties>
    </profile>
  </profiles>
</project>
