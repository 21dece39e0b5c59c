<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.raftwood</groupId>
    <artifactId>raftwood</artifactId>
    <version>1.2.0</version>
  </parent>

  <artifactId>api-server</artifactId>
  <name>Raftwood api-server</name>

  <properties>
    <!-- The quick compiler only: these JVMs mostly wait, and share two cores with the servers they start. -->
    <raftwood.it.jvm.args>-XX:TieredStopAtLevel=1</raftwood.it.jvm.args>
    <!-- The same for both kinds of build: the launcher looks here. -->
    <raftwood.lib>${project.basedir}/target/raftwood/lib</raftwood.lib>
  </properties>

  <dependencies>
    <!-- The key-value store and the adapters of raft and storage. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>raft-store</artifactId>
    </dependency>
    <!-- The tree. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>dt-raft</artifactId>
    </dependency>
    <!-- "raftwood bench". -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>bench</artifactId>
    </dependency>
    <!-- The HTTP server; 2.4 for its strict parser (request smuggling). -->
    <dependency>
      <groupId>io.undertow</groupId>
      <artifactId>undertow-core</artifactId>
    </dependency>
    <!-- JSON at the HTTP edge. -->
    <dependency>
      <groupId>com.alibaba.fastjson2</groupId>
      <artifactId>fastjson2</artifactId>
    </dependency>
    <!-- The command line. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-reader</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-terminal</artifactId>
    </dependency>
    <!-- The configuration file. -->
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <!-- Counters and histograms. -->
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-core</artifactId>
    </dependency>
    <!-- /metrics in the text formats; the protobuf format would bring a second protobuf. -->
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exposition-textformats</artifactId>
    </dependency>
    <!-- Heap, collector and thread gauges. -->
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-instrumentation-jvm</artifactId>
    </dependency>
    <!-- Where slf4j writes to. -->
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>

    <!-- Fixtures shared with raft-store. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>raft-store</artifactId>
      <type>test-jar</type>
    </dependency>
    <!-- ArchitectureTest: this module sees all others, so the import rules are checked here. -->
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- RedisIT: a real client, and the one that depends on what a Sentinel announces. -->
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- What the launcher runs: all jars in one directory. Emptied first, or an upgraded library would be there twice. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>empty-lib</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${raftwood.lib}</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${raftwood.lib}</outputDirectory>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <!-- In one JVM, so that they can share a cluster and no other test competes with it for the CPU. -->
            <id>cluster-tests</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>${raftwood.cluster-tests}</groups>
              <forkCount>1</forkCount>
              <argLine>${raftwood.jvm.args} ${raftwood.it.jvm.args}</argLine>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- One at a time: two clusters on two cores change leaders where a test counts on none doing so. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <forkCount>1</forkCount>
          <systemPropertyVariables>
            <raftwood.it.lib>${raftwood.lib}</raftwood.it.lib>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>fill-lib</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${raftwood.lib}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
