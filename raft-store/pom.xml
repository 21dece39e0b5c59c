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

  <artifactId>raft-store-parent</artifactId>
  <packaging>pom</packaging>
  <name>Raftwood raft-store</name>

  <modules>
    <module>store</module>
    <module>redis</module>
  </modules>

  <build>
    <plugins>
      <plugin>
        <!-- Replicas mostly wait for election timeouts, and comparisons for Redis: two tests fit side by side. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <forkCount>${raftwood.forks}</forkCount>
        </configuration>
      </plugin>
    </plugins>
  </build>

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
