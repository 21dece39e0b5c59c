<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.raftwood</groupId>
    <artifactId>raftwood</artifactId>
    <version>1.3.0</version>
  </parent>

  <artifactId>bench</artifactId>
  <name>Raftwood bench</name>

  <!-- No module of the server but for the micro-benchmarks: the load generator sees what a client sees, HTTP. -->
  <dependencies>
    <!-- What the workload 'locks' tests. The others have their own client, since their checks need every attempt. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>raftwood-client</artifactId>
    </dependency>
    <!-- Latency percentiles without averaging away the tail. -->
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <!-- The empty server of 'bench floor': what HTTP alone costs. -->
    <dependency>
      <groupId>io.undertow</groupId>
      <artifactId>undertow-core</artifactId>
    </dependency>
    <!-- The floor of a durable write, in 'bench compare'; the server has it anyway. -->
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
    </dependency>
    <!-- Answers of the DT API and of the admin endpoints, for 'torture'. -->
    <dependency>
      <groupId>com.alibaba.fastjson2</groupId>
      <artifactId>fastjson2</artifactId>
    </dependency>
    <!-- Options of the bench commands. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <!-- What the micro-benchmarks measure. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>raft-store</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>dt-raft</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Warm-up, dead code and forks of micro-benchmarks. -->
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <!-- Writes the loops around the benchmarks; here for .ci/test-changed, and below for Maven. -->
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-generator-annprocess</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- JMH else refuses to run beside another build, whose figures these tests do not need. -->
            <jmh.ignoreLock>true</jmh.ignoreLock>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <!-- JMH writes the loops around the benchmarks. -->
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>org.openjdk.jmh</groupId>
                  <artifactId>jmh-generator-annprocess</artifactId>
                  <version>${jmh.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
