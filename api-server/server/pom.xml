<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.raftwood</groupId>
    <artifactId>api-server-parent</artifactId>
    <version>1.3.0</version>
  </parent>

  <artifactId>api-server</artifactId>
  <name>Raftwood api-server/server</name>

  <dependencies>
    <!-- The key-value store and the adapters of raft and storage. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>raft-store</artifactId>
    </dependency>
    <!-- Redis commands and Lua. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>raft-store-redis</artifactId>
    </dependency>
    <!-- The tree. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>dt-raft</artifactId>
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

    <!-- Its RESP client, which shares no code with the port that it tests. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>bench</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Fixtures, for the tests of the modules above. -->
            <id>fixtures</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
