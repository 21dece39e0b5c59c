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

  <artifactId>api-server-cli</artifactId>
  <name>Raftwood api-server/cli</name>

  <dependencies>
    <!-- "raftwood server", and the types of what a node answers. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>api-server</artifactId>
    </dependency>
    <!-- Failover, retries and paging. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>raftwood-client</artifactId>
    </dependency>
    <!-- "raftwood bench" and "raftwood torture". -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>bench</artifactId>
    </dependency>
    <!-- Options, help and completion. -->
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

    <!-- Test fixtures: an HTTP endpoint over fakes. -->
    <dependency>
      <groupId>io.raftwood</groupId>
      <artifactId>api-server</artifactId>
      <type>test-jar</type>
    </dependency>
    <!-- ArchitectureTest: this module sees all others, so the import rules are checked here. -->
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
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
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>fill-lib</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
              <goal>copy</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <artifactItems>
                <artifactItem>
                  <groupId>${project.groupId}</groupId>
                  <artifactId>${project.artifactId}</artifactId>
                  <version>${project.version}</version>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${raftwood.lib}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
