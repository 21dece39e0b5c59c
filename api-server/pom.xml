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

  <artifactId>api-server-parent</artifactId>
  <packaging>pom</packaging>
  <name>Raftwood api-server</name>

  <modules>
    <module>client</module>
    <module>server</module>
    <module>cli</module>
    <module>cluster-tests</module>
  </modules>

  <properties>
    <!-- The quick compiler only: these JVMs mostly wait, and share two cores with the servers they start. -->
    <raftwood.it.jvm.args>-XX:TieredStopAtLevel=1</raftwood.it.jvm.args>
    <!-- The same for both kinds of build: the launcher looks here. -->
    <raftwood.lib>${maven.multiModuleProjectDirectory}/api-server/target/raftwood/lib</raftwood.lib>
  </properties>

  <dependencies>
    <!-- Test fixtures: in-memory storage, raft and Redis. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>raft-store</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>raft-store-redis</artifactId>
      <type>test-jar</type>
    </dependency>
  </dependencies>

  <build>
    <plugins>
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
    </plugins>
  </build>
</project>
