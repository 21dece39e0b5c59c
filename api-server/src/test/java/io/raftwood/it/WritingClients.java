package io.raftwood.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The programs of {@code test/redis-clients/failover}, whose clients have the manual's settings and
 * no retries beside those of their library. A program takes the names of clients as arguments, and
 * finds ports in {@code SENTINELS} and {@code PROXY}. Each client increments a key again and again
 * as the user {@code app}, and prints {@code NAME BEGUN ENDED OUTCOME}: the times in milliseconds
 * since the epoch, and {@code ok} or the error.
 */
final class WritingClients implements AutoCloseable {
  /** Where {@code test/redis-clients/install} has put the large clients; empty = left out. */
  static final String LARGE = TestSettings.text("redis-clients", "");

  private static final Path SOURCES = Path.of("test", "redis-clients", "failover");
  private static final Path TOOLS = Path.of("..", "target", "tools").toAbsolutePath();
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** A client works once so many writes in a row have succeeded. */
  private static final int STREAK = 5;

  /** A write that takes longer has waited for the failover. */
  private static final long STALL_MILLIS = 1_000;

  private final Path directory;
  private final Map<String, String> environment;
  private final List<Process> processes = new ArrayList<>();
  private final Map<String, Path> logs = new LinkedHashMap<>();

  private record Write(long begun, long ended, String outcome) {
    boolean ok() {
      return outcome.equals("ok");
    }
  }

  /** How long after a fault a client's last error or stall ended, and its errors. */
  record Recovery(Duration time, List<String> errors) {}

  /** Starts nothing yet; {@code sentinels} are ports, in the order of the clients' lists. */
  WritingClients(Path parent, List<Integer> sentinels, int proxy) throws IOException {
    directory = Files.createTempDirectory(parent, "clients");
    Path modules = LARGE.isEmpty() ? TOOLS.resolve("applications") : Path.of(LARGE);
    environment =
        Map.of(
            "SENTINELS", sentinels.stream().map(String::valueOf).collect(Collectors.joining(",")),
            "PROXY", Integer.toString(proxy),
            "NODE_PATH", modules.resolve("node_modules").toString());
  }

  /** Skips the test if a library or HAProxy is missing. */
  static void assumeInstalled() {
    Application.assumeInstalled();
    assumeTrue(
        Files.isExecutable(TOOLS.resolve("bin/haproxy")), "needs the HAProxy of .ci/install");
  }

  /** Starts HAProxy, and the client that goes through it. */
  void startProxy(String configuration) throws IOException {
    Path file = Files.writeString(directory.resolve("haproxy.cfg"), configuration);
    run(List.of(TOOLS.resolve("bin/haproxy").toString(), "-db", "-f", file.toString()));
    start(List.of("/usr/bin/python3"), "writers.py", "HAProxy");
  }

  /** Starts the clients that ask the Sentinels. */
  void startLibraries() throws IOException {
    start(List.of("/usr/bin/python3"), "writers.py", "redis-py");
    start(java(System.getProperty("java.class.path")), "JedisWriter.java", "Jedis");
    // Apart, or they would share one thread, which node-redis keeps busy when it makes connections.
    start(List.of("node"), "writers.cjs", "ioredis");
    start(List.of("node"), "writers.cjs", "node-redis");
    if (!LARGE.isEmpty()) {
      start(List.of("node"), "writers.cjs", "node-redis-5");
      String jars = Files.readString(Path.of(LARGE, "class-path"));
      start(java(jars), "NettyWriters.java", "Lettuce", "Spring", "Redisson");
    }
  }

  private static List<String> java(String classPath) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return List.of(java, PackagedProgram.QUICK_COMPILER, "-XX:+UseSerialGC", "-cp", classPath);
  }

  private void start(List<String> interpreter, String program, String... clients)
      throws IOException {
    List<String> command = new ArrayList<>(interpreter);
    command.add(SOURCES.resolve(program).toString());
    command.addAll(List.of(clients));
    Path log = run(command);
    List.of(clients).forEach(client -> logs.put(client, log));
  }

  private Path run(List<String> command) throws IOException {
    Path log = log(processes.size());
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().putAll(environment);
    processes.add(builder.start());
    return log;
  }

  private Path log(int process) {
    return directory.resolve(process + ".log");
  }

  /** Waits until each client works, as shown by its writes from now on. */
  void awaitWorking() {
    long now = System.currentTimeMillis();
    for (String client : logs.keySet()) {
      Await.until(
          client + " works",
          LIMIT,
          () -> {
            assertThat(processes).as(this::toString).allMatch(Process::isAlive);
            List<Write> writes = writes(client, now);
            return writes.size() > STREAK
                && writes.stream().skip(writes.size() - STREAK).allMatch(Write::ok);
          },
          this::toString);
    }
  }

  /** How each client has fared since {@code fault}, in milliseconds since the epoch. */
  Map<String, Recovery> recoveries(long fault) {
    Map<String, Recovery> recoveries = new LinkedHashMap<>();
    for (String client : logs.keySet()) {
      List<String> errors = new ArrayList<>();
      long recovered = fault;
      boolean failing = false;
      for (Write write : writes(client, fault)) {
        if (failing || write.ended() - write.begun() > STALL_MILLIS) {
          recovered = write.ended();
        }
        failing = !write.ok();
        if (failing) {
          errors.add(write.outcome());
        }
      }
      recoveries.put(client, new Recovery(Duration.ofMillis(recovered - fault), errors));
    }
    return recoveries;
  }

  private List<Write> writes(String client, long endedAfter) {
    return Pattern.compile("^" + client + " (\\d+) (\\d+) (.*)\n", Pattern.MULTILINE)
        .matcher(read(logs.get(client)))
        .results()
        .map(m -> new Write(Long.parseLong(m.group(1)), Long.parseLong(m.group(2)), m.group(3)))
        .filter(write -> write.ended() > endedAfter)
        .toList();
  }

  private static String read(Path log) {
    try {
      return Files.readString(log, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The end of what each process has printed beside its successes. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < processes.size(); i++) {
      List<String> lines = read(log(i)).lines().filter(line -> !line.endsWith(" ok")).toList();
      text.append("--- ").append(log(i)).append('\n');
      lines.stream()
          .skip(Math.max(0, lines.size() - 30))
          .forEach(line -> text.append(line).append('\n'));
    }
    return text.toString();
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
