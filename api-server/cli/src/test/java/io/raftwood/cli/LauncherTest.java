package io.raftwood.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Checkout;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.memory.NominalHeap;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code raftwood} in front of a program that says what reached it. */
@Tag("long")
class LauncherTest {
  private static final String PROGRAM =
      """
      package io.raftwood.cli;
      public class RaftwoodMain {
        public static void main(String[] args) throws Exception {
          if (args[1].equals("heap")) {
            System.out.printf("nominal %d, max %d%n",
                io.raftwood.memory.NominalHeap.BYTES >> 20, Runtime.getRuntime().maxMemory() >> 20);
          }
          if (args[1].equals("profile")) {
            var first = new java.util.concurrent.CompletableFuture<String>();
            sun.misc.Signal.handle(new sun.misc.Signal("USR2"), signal -> first.complete("SIGUSR2"));
            var recording = new jdk.jfr.consumer.RecordingStream();
            recording.enable("jdk.ExecutionSample").withPeriod(java.time.Duration.ofMillis(10));
            recording.onEvent(event -> first.complete("a sample"));
            recording.startAsync();
            while (!first.isDone()) {
              java.math.BigInteger.TEN.pow(1000);
            }
            System.out.println("got " + first.get());
            System.exit(0);
          }
          boolean there = java.nio.file.Files.exists(java.nio.file.Path.of(args[1]));
          System.out.write((args[0] + " " + there).getBytes("UTF-8"));
          System.out.flush();
        }
      }
      """;

  /** In a shell, since this JVM may itself be in a locale without such names. */
  private static final String CALLS =
      """
      place=$1
      mkdir "$place"
      cp -r raftwood lib "$place"
      touch Köln
      for locale in C POSIX xx_XX.UTF-8 C.UTF-8; do
        LC_ALL=$locale bash "$place/raftwood" 'Schlüssel 😀' Köln
        echo
      done
      """;

  @TempDir private Path directory;

  @BeforeEach
  void install() throws IOException {
    Files.copy(Checkout.path("raftwood"), directory.resolve("raftwood"));
    Path source = Files.writeString(directory.resolve("RaftwoodMain.java"), PROGRAM);
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-XDignore.symbol.file", "-d", "" + directory, "" + source);
    assertThat(code).isZero();
    String name = "io/raftwood/cli/RaftwoodMain.class";
    Path jar = Files.createDirectories(directory.resolve("lib")).resolve("program.jar");
    try (OutputStream out = Files.newOutputStream(jar);
        JarOutputStream entries = new JarOutputStream(out);
        InputStream heap = NominalHeap.class.getResourceAsStream("NominalHeap.class")) {
      entries.putNextEntry(new ZipEntry(name));
      entries.write(Files.readAllBytes(directory.resolve(name)));
      entries.putNextEntry(new ZipEntry("io/raftwood/memory/NominalHeap.class"));
      heap.transferTo(entries);
    }
  }

  @Test
  void theHeapIsAQuarterOfTheMemoryLimitUnlessItIsSet() throws IOException {
    String calls =
        """
        export RAFTWOOD_JAVA_OPTS=-XX:+PrintCommandLineFlags
        RAFTWOOD_MEMORY_LIMIT=$((4 << 30)) bash raftwood server x
        RAFTWOOD_MEMORY_LIMIT=1Gi RAFTWOOD_HEAP=512m bash raftwood server x
        RAFTWOOD_HEAP=512 bash raftwood server x
        RAFTWOOD_MEMORY_LIMIT=much bash raftwood server x
        """;
    assertThat(said(calls))
        .containsSubsequence(
            "InitialHeapSize=1073741824",
            "MaxHeapSize=" + (1408 << 20),
            "the memory limit is 1024 MiB",
            "MaxHeapSize=536870912",
            "'512' is not a size",
            "'much' is neither");
  }

  @Test
  void fewCoresLimitInlining() throws IOException {
    String calls =
        """
        nproc() { echo "$CORES"; }
        export -f nproc
        for count in 2 3; do
          CORES=$count RAFTWOOD_JAVA_OPTS=-XX:+PrintCommandLineFlags bash raftwood server x 2>/dev/null |
            grep -c MaxInlineLevel
        done
        """;
    assertThat(said(calls).lines()).containsExactly("1", "0");
  }

  @Test
  void aSmallLimitGetsTheCollectorThatLeavesMostOfTheHeapUntouched() throws IOException {
    String calls =
        """
        export RAFTWOOD_JAVA_OPTS=-XX:+PrintCommandLineFlags
        RAFTWOOD_MEMORY_LIMIT=$((512 << 20)) bash raftwood server x
        """;
    assertThat(said(calls))
        .contains(
            "MaxHeapSize=" + (464 << 20),
            "+UseG1GC",
            "+ExplicitGCInvokesConcurrent",
            "server false");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"RAFTWOOD_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
  void aCollectorThatTheUserNamesIsTheOnlyOne(String variable) throws IOException {
    String calls =
        """
        echo '-XX:+UseG1GC' >options
        run() {
          env "VARIABLE=-XX:+PrintCommandLineFlags $2" bash raftwood $1 x 2>/dev/null |
            grep -oE '[+]Use[A-Za-z1]+GC|false$' | xargs
        }
        run server -XX:+UseSerialGC
        run server -XX:+UseZGC
        run server -XX:+UseParallelGC
        run bench -XX:+UseG1GC
        run dev -XX:VMOptionsFile=options
        run dev '-XX:+UseZGC -XX:-UseZGC -XX:+UseGCOverheadLimit'
        """;
    assertThat(said(calls.replace("VARIABLE", variable)).lines())
        .containsExactlyElementsOf(
            Stream.of("Serial", "Z", "Parallel", "G1", "G1", "Serial")
                .map(name -> "+Use" + name + "GC false")
                .toList());
  }

  @Test
  void followsSymbolicLinksWithoutGnuTools() throws IOException {
    String calls =
        """
        mkdir -p a/b tools
        ln -s ../../raftwood a/b/first
        ln -s a/b short
        ln -s "$PWD/short/first" second
        readlink() { [[ $1 != -* ]] && command -p readlink "$1"; }
        export -f readlink
        PATH=$PWD/tools "$BASH" second found lib
        """;
    assertThat(said(calls)).endsWith("found true");
  }

  @Test
  void worksBelowAnyNameWithAnyCharactersWhateverTheLocale() throws IOException {
    assertThat(said(CALLS.replace("$1", "'Mü ller 中文'")).lines())
        .filteredOn(line -> !line.contains("setlocale"))
        .hasSize(4)
        .containsOnly("Schlüssel 😀 true");
  }

  @Test
  void saysFromWhereJavaCannotLoadAProgram() throws IOException {
    for (String place : List.of("a:b", "x😀")) {
      assertThat(said(CALLS.replace("$1", place))).contains("cannot load a program from ", place);
    }
  }

  @Test
  void aMalformedHeapStopsOnlyANode() throws IOException {
    assertThat(said("export RAFTWOOD_HEAP=much; bash raftwood server .; bash raftwood admin ."))
        .contains("'much' is not a size", "admin true")
        .doesNotContain("server true");
  }

  @Test
  void aSmallHeapMayGrowToWhatTheLargestEntryNeeds() throws IOException {
    String calls =
        """
        for heap in 256m 262144K 464m 1g 1.5Gi 512mb; do
          RAFTWOOD_HEAP=$heap RAFTWOOD_JAVA_OPTS=-XX:+PrintCommandLineFlags bash raftwood server x |
            grep -o 'MaxHeapSize=[0-9]*'
        done
        """;
    assertThat(said(calls).lines().filter(line -> line.startsWith("MaxHeapSize=")))
        .map(line -> Long.parseLong(line.split("=", 2)[1]) >> 20)
        .containsExactly(848L, 848L, 848L, 1408L, 1920L, 896L);
  }

  @ParameterizedTest
  @CsvSource({
    "RAFTWOOD_HEAP=, 512, 896",
    "RAFTWOOD_HEAP=2560m, 2560, 3072",
    "RAFTWOOD_MEMORY_LIMIT=2Gi, 512, 896",
    "RAFTWOOD_MEMORY_LIMIT=1536Mi, 464, 624",
    "RAFTWOOD_MEMORY_LIMIT=1Gi, 464, 464",
    "JAVA_TOOL_OPTIONS=-Xmx2g, 512, 896",
    "RAFTWOOD_JAVA_OPTS=-XX:SoftMaxHeapSize=400m, 512, 896",
    "_JAVA_OPTIONS=-Xmx1g, 1024, 1024",
    "RAFTWOOD_JAVA_OPTS=-Xmx512m, 512, 512",
    "RAFTWOOD_JAVA_OPTS=-XX:MaxHeapSize=2g, 2048, 2048"
  })
  void theReserveRaisesTheMaximumHeapButNotTheBudgets(String variable, int nominal, int max)
      throws IOException {
    // G1 reports the whole of -Xmx as its maximum.
    assertThat(said(variable + " JDK_JAVA_OPTIONS=-XX:+UseG1GC bash raftwood server heap"))
        .contains("nominal " + nominal + ", max " + max + "\n");
  }

  @ParameterizedTest
  @ValueSource(longs = {64, 2560})
  void theSmallestHeapAndTheReserveAreThoseOfTheMemoryPlan(long mib) throws IOException {
    long histories = MemoryPlan.WATCH_BUFFER.bytes() + MemoryPlan.EVENT_BUFFER.bytes();
    long nominal = Math.max(mib << 20, MemoryPlan.BASE_HEAP_BYTES + histories);
    String call = "RAFTWOOD_HEAP=%sm JDK_JAVA_OPTIONS=-XX:+UseG1GC bash raftwood server heap";
    assertThat(said(call.formatted(mib)))
        .contains(
            "nominal %s, max %s\n".formatted(nominal >> 20, MemoryPlan.maxHeap(nominal) >> 20));
  }

  @Test
  void warnsOfALimitThatReducesTheReserve() throws IOException {
    String call = "RAFTWOOD_MEMORY_LIMIT=2Gi bash raftwood server x";
    assertThat(said(call)).doesNotContain("reserve");
    assertThat(said("RAFTWOOD_HEAP=1g " + call)).contains("reduces the heap's reserve");
  }

  @Test
  void aNodeRunsWithoutBenchAndOtherCommandsHaveItLast() throws IOException {
    String calls =
        """
        cp lib/program.jar lib/bench-1.jar
        for command in server torture; do
          RAFTWOOD_JAVA_OPTS=-XshowSettings:properties bash raftwood $command x 2>&1 |
            grep -o '[^/]*jar$' | xargs
        done
        """;
    assertThat(said(calls).lines()).containsExactly("program.jar", "program.jar bench-1.jar");
  }

  @Test
  void onlyANodeWithoutClassDataAndWithoutAMemoryLimitIsToMakeSome() throws IOException {
    String calls =
        """
        export RAFTWOOD_JAVA_OPTS=-XshowSettings:properties
        asked() { env "${@:2}" bash raftwood "$1" x 2>&1 | sed -n 's/.*class-data.file = //p' | grep -c .; }
        asked dev; asked server; asked admin
        asked server RAFTWOOD_MEMORY_LIMIT=8Gi; asked dev RAFTWOOD_CLASS_DATA=manual
        automatic=$(bash raftwood dev x 2>&1 | sed -n 's/.*class-data.file = //p')
        for file in "$automatic" raftwood.jsa; do
          touch "$file"; asked dev
          touch -t 200001010000 "$file"; asked dev
        done
        """;

    assertThat(String.join("", said(calls).lines().toList())).isEqualTo("110" + "00" + "0101");
  }

  @Test
  void classDataGivesWayToTheOptionsOfTheUser() throws IOException {
    assertThat(said("touch raftwood.jsa; JAVA_TOOL_OPTIONS=-Xshare:off bash raftwood server ."))
        .endsWith("server true");
  }

  @Test
  void aRunInTheBackgroundDeletesOnlyWhatEarlierOnesHaveLeft() throws IOException {
    String calls =
        """
        mkdir raftwood-auto-25.jsa.123 raftwood-auto-backups
        touch raftwood-auto-25.jsa raftwood.jsa
        bash raftwood class-data --background >/dev/null 2>&1
        ls -d raftwood?*
        """;

    assertThat(said(calls).lines())
        .containsExactlyInAnyOrder("raftwood-auto-backups", "raftwood.jsa");
  }

  @Test
  void flightRecorderSamplesANodeThatHandlesSigusr2() throws IOException {
    assertThat(said("bash raftwood server profile")).contains("got a sample");
  }

  private String said(String calls) throws IOException {
    Path script = Files.writeString(directory.resolve("calls"), calls);
    ProcessBuilder builder =
        new ProcessBuilder("bash", script.toString())
            .directory(directory.toFile())
            .redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().remove("RAFTWOOD_CLASS_DATA");
    Process process = builder.start();
    process.getOutputStream().close();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
