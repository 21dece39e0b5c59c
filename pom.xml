<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.raftwood</groupId>
  <artifactId>raftwood</artifactId>
  <version>1.3.0</version>
  <packaging>pom</packaging>
  <name>Raftwood</name>

  <modules>
    <module>raft-store</module>
    <module>dt-raft</module>
    <module>bench</module>
    <module>api-server</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Written into archives instead of the time of the build, so that equal sources give equal bytes. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Run time. -->
    <asm.version>9.11.1</asm.version>
    <bolt.version>1.6.12</bolt.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commons-lang3.version>3.22.0</commons-lang3.version>
    <!-- Not 4.x: JRaft is compiled against 3.x, parts of whose API it has dropped. -->
    <disruptor.version>3.4.4</disruptor.version>
    <fastjson2.version>2.0.67</fastjson2.version>
    <guava.version>33.8.0-jre</guava.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jboss-logging.version>3.6.3.Final</jboss-logging.version>
    <jctools.version>4.0.7</jctools.version>
    <jraft.version>1.4.1</jraft.version>
    <logback.version>1.6.10</logback.version>
    <lz4.version>1.17.1</lz4.version>
    <metrics.version>4.2.40</metrics.version>
    <!-- Not 4.2: bolt cannot do mutual TLS with it (4.2 verifies host names and bolt passes none). -->
    <netty.version>4.1.142.Final</netty.version>
    <picocli.version>4.7.7</picocli.version>
    <jline.version>4.7.1</jline.version>
    <prometheus.version>1.10.0</prometheus.version>
    <!-- Not 4.x: JRaft's generated code is older than protobuf 22. -->
    <protobuf.version>3.25.9</protobuf.version>
    <!-- Every release that a cluster may roll back to must open its files: .ci/release upgrade. -->
    <rocksdb.version>11.14.0</rocksdb.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <undertow.version>2.4.4.Final</undertow.version>

    <!-- Test. -->
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <jedis.version>8.0.2</jedis.version>
    <jmh.version>1.37</jmh.version>
    <junit.version>6.1.3</junit.version>

    <!-- Plugins. -->
    <maven-checkstyle-plugin.version>3.6.0</maven-checkstyle-plugin.version>
    <maven-clean-plugin.version>3.5.0</maven-clean-plugin.version>
    <maven-compiler-plugin.version>3.16.0</maven-compiler-plugin.version>
    <maven-dependency-plugin.version>3.11.0</maven-dependency-plugin.version>
    <maven-enforcer-plugin.version>3.8.0</maven-enforcer-plugin.version>
    <maven-jar-plugin.version>3.5.1</maven-jar-plugin.version>
    <exec-maven-plugin.version>3.8.1</exec-maven-plugin.version>
    <maven-resources-plugin.version>3.5.0</maven-resources-plugin.version>
    <maven-surefire-plugin.version>3.7.0</maven-surefire-plugin.version>
    <spotless.version>3.12.0</spotless.version>

    <!-- Tools that the plugins run. -->
    <checkstyle.version>14.6.0</checkstyle.version>
    <errorprone.version>2.54.0</errorprone.version>
    <google-java-format.version>2.0.0</google-java-format.version>

    <!--
      Where a module is built, below the module. The static checks (-Dchecks) and the launcher (-Dfast) have directories
      of their own: Error Prone never sees a class that is up to date, and neither may replace one under a running test.
    -->
    <raftwood.target>target</raftwood.target>
    <errorprone.errors>
      -Xep:ArrayAsKeyOfSetOrMap:ERROR -Xep:AssertionFailureIgnored:ERROR -Xep:BigDecimalEquals:ERROR
      -Xep:CatchFail:ERROR -Xep:CompareToZero:ERROR -Xep:DefaultCharset:ERROR
      -Xep:DoubleCheckedLocking:ERROR -Xep:EqualsUnsafeCast:ERROR -Xep:FutureTransformAsync:ERROR
      -Xep:ImmutableEnumChecker:ERROR -Xep:InconsistentHashCode:ERROR -Xep:IntLongMath:ERROR
      -Xep:LockNotBeforeTry:ERROR -Xep:ModifiedButNotUsed:ERROR -Xep:NarrowingCompoundAssignment:ERROR
      -Xep:NonAtomicVolatileUpdate:ERROR -Xep:ReferenceEquality:ERROR -Xep:StaticGuardedByInstance:ERROR
      -Xep:StreamResourceLeak:ERROR -Xep:StringCaseLocaleUsage:ERROR -Xep:SynchronizeOnNonFinalField:ERROR
      -Xep:UnsynchronizedOverridesSynchronized:ERROR -Xep:UnusedMethod:ERROR -Xep:UnusedVariable:ERROR
      -Xep:WaitNotInLoop:ERROR
    </errorprone.errors>
    <!--
      A test that hangs is interrupted, with a dump of all threads, rather than waited for until CI's own limit. Classes
      with an order come first: those that share a cluster.
    -->
    <junit.parameters>
      junit.jupiter.execution.timeout.default=10 m
      junit.jupiter.execution.timeout.threaddump.enabled=true
      junit.jupiter.testclass.order.default=org.junit.jupiter.api.ClassOrderer$OrderAnnotation
    </junit.parameters>
    <!-- The limit of a JVM that runs integration tests. -->
    <raftwood.fork-seconds>3600</raftwood.fork-seconds>
    <!-- The tags of the tests that run: docs/internals/developing.md. Profiles choose others. -->
    <raftwood.unit-tests>!cluster &amp; !long &amp; !compute &amp; !release</raftwood.unit-tests>
    <raftwood.cluster-tests>cluster &amp; !long &amp; !release</raftwood.cluster-tests>
    <raftwood.integration-tests>!release</raftwood.integration-tests>
    <!-- JVMs that run unit tests side by side. -->
    <raftwood.forks>2</raftwood.forks>
    <!-- A short test ends before the optimizing compiler has paid for the CPU that it takes from the other fork. -->
    <raftwood.quick.jvm.args>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</raftwood.quick.jvm.args>
    <raftwood.it.jvm.args></raftwood.it.jvm.args>
    <!-- Flags that not every machine supports; .ci/run sets them. -->
    <raftwood.machine.jvm.args></raftwood.machine.jvm.args>
    <!-- What the launcher says about libraries. -->
    <raftwood.library.jvm.args>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Dcom.google.protobuf.use_unsafe_pre22_gencode=true</raftwood.library.jvm.args>
    <raftwood.jvm.args>-Xmx1g ${raftwood.machine.jvm.args} ${raftwood.library.jvm.args}</raftwood.jvm.args>
  </properties>

  <repositories>
    <!-- Holds one file: the parent POM of jraft-core, which Maven Central lacks. See the comment in that file. -->
    <repository>
      <id>raftwood-shim</id>
      <url>file://${maven.multiModuleProjectDirectory}/.mvn/repo</url>
      <releases>
        <!-- The file is under version control; a checksum beside it would guard nothing. -->
        <checksumPolicy>ignore</checksumPolicy>
      </releases>
      <snapshots>
        <enabled>false</enabled>
      </snapshots>
    </repository>
  </repositories>

  <!-- Every version of every artifact on any class path is decided here; why a module needs one is said in the module. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.raftwood</groupId>
        <artifactId>raft-store</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.raftwood</groupId>
        <artifactId>raft-store</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.raftwood</groupId>
        <artifactId>raft-store-redis</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.raftwood</groupId>
        <artifactId>raft-store-redis</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.raftwood</groupId>
        <artifactId>dt-raft</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.raftwood</groupId>
        <artifactId>raftwood-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.raftwood</groupId>
        <artifactId>bench</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.raftwood</groupId>
        <artifactId>api-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.raftwood</groupId>
        <artifactId>api-server</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.raftwood</groupId>
        <artifactId>api-server-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.raftwood</groupId>
        <artifactId>api-server-cli</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>

      <dependency>
        <groupId>com.alipay.sofa</groupId>
        <artifactId>jraft-core</artifactId>
        <version>${jraft.version}</version>
        <exclusions>
          <!-- 4.1.42 of 2019; we name the two netty parts bolt needs ourselves. -->
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>netty-all</artifactId>
          </exclusion>
          <!-- Deserialisation gadgets; JRaft speaks protobuf only. -->
          <exclusion>
            <groupId>com.alipay.sofa</groupId>
            <artifactId>hessian</artifactId>
          </exclusion>
          <!-- Only the segment log storage calls it, which we do not use. (asm stays: ThreadId's spin loop needs it.) -->
          <exclusion>
            <groupId>net.java.dev.jna</groupId>
            <artifactId>jna</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.alipay.sofa</groupId>
        <artifactId>bolt</artifactId>
        <version>${bolt.version}</version>
        <exclusions>
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>netty-all</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.alipay.sofa</groupId>
            <artifactId>hessian</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>com.lmax</groupId>
        <artifactId>disruptor</artifactId>
        <version>${disruptor.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <dependency>
        <groupId>io.dropwizard.metrics</groupId>
        <artifactId>metrics-core</artifactId>
        <version>${metrics.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-lang3</artifactId>
        <version>${commons-lang3.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jctools</groupId>
        <artifactId>jctools-core</artifactId>
        <version>${jctools.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm</artifactId>
        <version>${asm.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
      <dependency>
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>${lz4.version}</version>
      </dependency>

      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>

      <dependency>
        <groupId>io.undertow</groupId>
        <artifactId>undertow-core</artifactId>
        <version>${undertow.version}</version>
      </dependency>
      <!-- Not used by us: Undertow's own dependencies disagree on it. -->
      <dependency>
        <groupId>org.jboss.logging</groupId>
        <artifactId>jboss-logging</artifactId>
        <version>${jboss-logging.version}</version>
      </dependency>
      <dependency>
        <groupId>com.alibaba.fastjson2</groupId>
        <artifactId>fastjson2</artifactId>
        <version>${fastjson2.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <!-- Line editing, history and completion of 'raftwood kv shell'; without its native parts: it runs stty. -->
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-reader</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-terminal</artifactId>
        <version>${jline.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.jline</groupId>
            <artifactId>jline-native</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>${snakeyaml.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-bom</artifactId>
        <version>${prometheus.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>

      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-generator-annprocess</artifactId>
        <version>${jmh.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit6</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>redis.clients</groupId>
        <artifactId>jedis</artifactId>
        <version>${jedis.version}</version>
        <exclusions>
          <!-- Its gson asks for another version than guava does. -->
          <exclusion>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- The test engine and its assertions, in every module. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Runs tests for .ci/test-changed. -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-console</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Failure messages that show both values; soft assertions. -->
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/${raftwood.target}</directory>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>${maven-clean-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${maven-resources-plugin.version}</version>
        </plugin>
        <plugin>
          <!-- Pinned: the 3.1 that an old Maven picks ignores "release". -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${maven-compiler-plugin.version}</version>
          <configuration>
            <compilerArgs>
              <!-- Since Java 9 each place that joins strings makes code for it at run time: a tenth of a node's start. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <!-- *Test: needs only a JDK. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${maven-surefire-plugin.version}</version>
          <configuration>
            <includes>
              <include>**/*Test.java</include>
            </includes>
            <groups>${raftwood.unit-tests}</groups>
            <argLine>${raftwood.jvm.args} ${raftwood.quick.jvm.args}</argLine>
            <forkCount>${raftwood.forks}</forkCount>
            <systemPropertyVariables>
              <!-- Gives each fork its own range of ports. -->
              <raftwood.it.fork>${surefire.forkNumber}</raftwood.it.fork>
            </systemPropertyVariables>
            <environmentVariables>
              <!-- The launcher does this for the program: in the C locale a JVM cannot name a file "Früchte". -->
              <LC_ALL>C.UTF-8</LC_ALL>
            </environmentVariables>
            <trimStackTrace>false</trimStackTrace>
            <!-- So that "-am test -Dtest=X" works: X is in one of the modules only. -->
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <!-- A JVM that hangs where no interrupt reaches it. -->
            <forkedProcessTimeoutInSeconds>1800</forkedProcessTimeoutInSeconds>
            <properties>
              <configurationParameters>${junit.parameters}</configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <!-- *IT: see the profile "integration". -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${maven-surefire-plugin.version}</version>
          <configuration>
            <includes>
              <include>**/*IT.java</include>
            </includes>
            <groups>${raftwood.integration-tests}</groups>
            <argLine>${raftwood.jvm.args} ${raftwood.it.jvm.args}</argLine>
            <systemPropertyVariables>
              <raftwood.it.fork>${surefire.forkNumber}</raftwood.it.fork>
            </systemPropertyVariables>
            <environmentVariables>
              <LC_ALL>C.UTF-8</LC_ALL>
            </environmentVariables>
            <trimStackTrace>false</trimStackTrace>
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <forkedProcessTimeoutInSeconds>${raftwood.fork-seconds}</forkedProcessTimeoutInSeconds>
            <properties>
              <configurationParameters>${junit.parameters}</configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${maven-jar-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>${maven-dependency-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>${maven-enforcer-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-checkstyle-plugin</artifactId>
          <version>${maven-checkstyle-plugin.version}</version>
          <dependencies>
            <dependency>
              <groupId>com.puppycrawl.tools</groupId>
              <artifactId>checkstyle</artifactId>
              <version>${checkstyle.version}</version>
            </dependency>
          </dependencies>
          <configuration>
            <configLocation>${maven.multiModuleProjectDirectory}/.mvn/checkstyle.xml</configLocation>
            <includeTestSourceDirectory>true</includeTestSourceDirectory>
            <excludeGeneratedSources>true</excludeGeneratedSources>
            <consoleOutput>true</consoleOutput>
          </configuration>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>${spotless.version}</version>
          <configuration>
            <java>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
              </googleJavaFormat>
              <removeUnusedImports/>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <!-- "-Dtest=SomeTest" runs it whatever its tag, and with both compilers: it may be a benchmark. -->
      <id>tests-by-name</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <raftwood.unit-tests>any() | none()</raftwood.unit-tests>
        <raftwood.cluster-tests>none</raftwood.cluster-tests>
        <raftwood.forks>1</raftwood.forks>
        <raftwood.quick.jvm.args></raftwood.quick.jvm.args>
      </properties>
    </profile>
    <profile>
      <!-- "./mvnw verify -Plong": the *Test classes that are too slow for every build. -->
      <id>long</id>
      <properties>
        <raftwood.unit-tests>long &amp; !cluster &amp; !release</raftwood.unit-tests>
        <raftwood.cluster-tests>long &amp; cluster &amp; !release</raftwood.cluster-tests>
        <!-- Some look for data races, which show in optimized code. -->
        <raftwood.quick.jvm.args></raftwood.quick.jvm.args>
      </properties>
    </profile>
    <profile>
      <!-- "./mvnw test -Pcompute": the tests that have no deadline, so that CI can give them the idle CPU. -->
      <id>compute</id>
      <properties>
        <raftwood.unit-tests>compute &amp; !release</raftwood.unit-tests>
        <raftwood.cluster-tests>none</raftwood.cluster-tests>
        <raftwood.quick.jvm.args>-XX:+UseSerialGC</raftwood.quick.jvm.args>
      </properties>
    </profile>
    <profile>
      <!-- "-Dit.test=SomeIT" runs it whatever its tags, and implies the next profile. -->
      <id>integration-by-name</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <raftwood.integration-tests>any() | none()</raftwood.integration-tests>
      </properties>
    </profile>
    <profile>
      <!-- "./mvnw verify -Pintegration": the *IT classes instead of the *Test classes. -->
      <id>integration</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skipTests>true</skipTests>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- "./mvnw test-compile -Dchecks": the static checks, which take several times as long as the compiler alone. -->
      <id>checks</id>
      <activation>
        <property>
          <name>checks</name>
        </property>
      </activation>
      <properties>
        <raftwood.target>target/checks</raftwood.target>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>everywhere</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireMavenVersion>
                      <version>[3.10,)</version>
                    </requireMavenVersion>
                    <requireJavaVersion>
                      <version>[25,)</version>
                    </requireJavaVersion>
                    <dependencyConvergence/>
                    <bannedDependencies>
                      <excludes>
                        <!-- Every netty codec there ever was; we name the parts we use. -->
                        <exclude>io.netty:netty-all</exclude>
                        <!-- With 1.x on the class path logback finds no API and logging disappears without a word. -->
                        <exclude>org.slf4j:*:(,2.0.0-alpha0)</exclude>
                        <!-- Deserialisation gadgets (CVE-2024-46983). -->
                        <exclude>com.alipay.sofa:hessian</exclude>
                        <exclude>com.caucho:hessian</exclude>
                        <!-- One logging backend: logback. -->
                        <exclude>log4j:*</exclude>
                        <exclude>org.apache.logging.log4j:*</exclude>
                      </excludes>
                    </bannedDependencies>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>true</showWarnings>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
              </annotationProcessorPaths>
              <compilerArgs combine.children="append">
                <!-- Not: processing (no processors here), serial (Java serialisation is never used and switched off at
                     run time), classfile (other people's jars), try (a resource held only to be closed is a pattern). -->
                <arg>-Xlint:all,-processing,-serial,-classfile,-try</arg>
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <!--
                  Error Prone's own errors stay errors. Its warnings are a mixture of bug patterns and taste that changes
                  with each release, so under -Werror all are off, and those that are nearly always a bug in a concurrent
                  store are turned into errors by name. Where one is wrong: @SuppressWarnings with a comment why.
                -->
                <arg>-Xplugin:ErrorProne -XepDisableAllWarnings -XepExcludedPaths:.*/generated-test-sources/.* ${errorprone.errors}</arg>
              </compilerArgs>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-checkstyle-plugin</artifactId>
            <executions>
              <execution>
                <id>check-size-budget</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>check-format</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The launcher's build: main code only, and nothing that a user would have to download for tests. -->
      <id>fast</id>
      <activation>
        <property>
          <name>fast</name>
        </property>
      </activation>
      <properties>
        <raftwood.target>target/fast</raftwood.target>
        <skipTests>true</skipTests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <!-- Not maven.test.skip: that leaves out the (here empty) test-jar, which other modules ask for. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- "./mvnw -Pdist -N package": archive, Debian package, SBOM (deploy/README.md). The script builds by itself. -->
      <id>dist</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <version>${exec-maven-plugin.version}</version>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>build-distribution</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${project.basedir}/deploy/dist/build</executable>
                  <arguments>
                    <argument>--sbom</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- "./mvnw -Pdeploy -N verify": the lab of three systemd hosts; 77 = skipped, with a message why. -->
      <id>deploy</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <version>${exec-maven-plugin.version}</version>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>run-lab</id>
                <phase>integration-test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${project.basedir}/deploy/test/run</executable>
                  <successCodes>
                    <successCode>0</successCode>
                    <successCode>77</successCode>
                  </successCodes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
