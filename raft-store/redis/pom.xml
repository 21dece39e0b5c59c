<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.raftwood</groupId>
    <artifactId>raft-store-parent</artifactId>
    <version>1.3.0</version>
  </parent>

  <artifactId>raft-store-redis</artifactId>
  <name>Raftwood raft-store/redis</name>

  <dependencies>
    <!-- Replication, routing, and the rows of records and objects. -->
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
