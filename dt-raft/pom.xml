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

  <artifactId>dt-raft</artifactId>
  <name>Raftwood dt-raft</name>

  <properties>
    <!-- These tests run in parallel within one JVM (junit-platform.properties), and only compute. -->
    <raftwood.forks>1</raftwood.forks>
    <raftwood.quick.jvm.args></raftwood.quick.jvm.args>
  </properties>

  <dependencies>
    <!-- The raft and storage ports the tree is built on. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>raft-store</artifactId>
    </dependency>
    <!-- Its test fixtures: in-memory storage, deterministic raft. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>raft-store</artifactId>
      <type>test-jar</type>
    </dependency>
    <!-- The tests of splits and read-ahead run every kind of data in one group. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>raft-store-redis</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>raft-store-redis</artifactId>
      <type>test-jar</type>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>checks</id>
      <activation>
        <property>
          <name>checks</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <!-- HTTP and JSON are the server's business. -->
                <id>no-http-here</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <bannedDependencies>
                      <excludes>
                        <exclude>io.undertow:*</exclude>
                        <exclude>com.alibaba.fastjson2:*</exclude>
                      </excludes>
                    </bannedDependencies>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
