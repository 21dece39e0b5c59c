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

  <artifactId>cluster-tests</artifactId>
  <name>Raftwood api-server/cluster-tests</name>

  <dependencies>
    <!-- The whole program. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>api-server-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Test fixtures: an embedded node, clients, a run of the command line. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>api-server</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>api-server-cli</artifactId>
      <type>test-jar</type>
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
        <!-- There is no main code to package. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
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
    </plugins>
  </build>
</project>
