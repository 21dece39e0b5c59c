package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.Checkout;
import io.raftwood.it.Await;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The programs of {@code test/redis-clients/failover}, whose clients have the manual's settings and
 * no retries beside those of their library. A program takes the names of clients as arguments, and
 * finds ports in {@code SENTINELS}, {@code CLUSTER} and {@code PROXY}. Each client increments a key
 * again and again as the user {@code app} or {@code default}, and prints {@code NAME BEGUN ENDED
 * OUTCOME}: the times in milliseconds since the epoch, and {@code ok} or the error. A client whose
 * name ends in {@code -cluster} adds {@code BEGUN} to the set {@code NAME} instead.
 */
final class WritingClients implements AutoCloseable {
  /** Where {@code test/redis-clients/install} has put the large clients; empty = left out. */
  static final String LARGE = TestSettings.text("redis-clients", "");

  private static final Path SOURCES = Checkout.path("api-server/test/redis-clients/failover");
  private static final Path TOOLS = Checkout.path("target/tools");
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** A client works once so many writes in a row have succeeded. */
  private static final int STREAK = 5;

  /** A write that takes longer has waited for the failover. */
  private static final long STALL_MILLIS = 1_000;

  private final Path directory;
  private final Map<String, String> environment;
  private final List<Process> processes = new ArrayList<>();
  private final List<ProgramOutput> outputs = new ArrayList<>();
  private final Map<String, ProgramOutput> logs = new LinkedHashMap<>();

  private record Write(long begun, long ended, String outcome) {
    boolean ok() {
      return outcome.equals("ok");
    }
  }

  /** How long after a fault a client's last error or stall ended, and its errors. */
  record Recovery(Duration time, List<String> errors) {}

  /**
   * Starts nothing yet; {@code sentinels} and {@code cluster} are ports, in the order of the
   * clients' lists.
   */
  WritingClients(Path parent, List<Integer> sentinels, List<Integer> cluster, int proxy)
      throws IOException {
    directory = Files.createTempDirectory(parent, "clients");
    Path modules = LARGE.isEmpty() ? TOOLS.resolve("applications") : Path.of(LARGE);
    environment =
        Map.of(
            "SENTINELS", sentinels.stream().map(String::valueOf).collect(Collectors.joining(",")),
            "CLUSTER", cluster.stream().map(String::valueOf).collect(Collectors.joining(",")),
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
      logs.put("go-redis", run(List.of(LARGE + "/go-writer", "go-redis")));
    }
  }

  /** Starts the cheapest cluster client. */
  void startOneClusterClient() throws IOException {
    start(List.of("node"), "writers.cjs", "ioredis-cluster");
  }

  /** Starts all cluster clients; needs the {@link #LARGE} ones. */
  void startClusterClients() throws IOException {
    startOneClusterClient();
    start(List.of("node"), "writers.cjs", "node-redis-cluster");
    start(List.of(LARGE + "/python/bin/python"), "writers.py", "redis-py-cluster");
    start(java(System.getProperty("java.class.path")), "JedisWriter.java", "Jedis-cluster");
    String jars = Files.readString(Path.of(LARGE, "class-path"));
    start(java(jars), "NettyWriters.java", "Lettuce-cluster", "Redisson-cluster");
    logs.put("go-redis-cluster", run(List.of(LARGE + "/go-writer", "go-redis-cluster")));
  }

  /** Checks that the Redis {@code port} has every write that a cluster client was confirmed. */
  void assertNothingLost(int port) throws IOException {
    for (String client :
        logs.keySet().stream().filter(name -> name.endsWith("-cluster")).toList()) {
      List<String> confirmed =
          writes(client, 0).stream().filter(Write::ok).map(write -> "" + write.begun()).toList();
      try (RespClient reader = new RespClient(port)) {
        reader.ask("AUTH", "app", "secret");
        assertThat(reader.ask("SMEMBERS", client).lines()).as(client).containsAll(confirmed);
      }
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
    ProgramOutput log = run(command);
    List.of(clients).forEach(client -> logs.put(client, log));
  }

  private ProgramOutput run(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command);
    ProgramOutput output = new ProgramOutput(builder, directory);
    builder.environment().putAll(environment);
    processes.add(builder.start());
    outputs.add(output);
    return output;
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
    return logs.get(client).lines().stream()
        .map(Pattern.compile(client + " (\\d+) (\\d+) (.*)")::matcher)
        .filter(Matcher::matches)
        .map(m -> new Write(Long.parseLong(m.group(1)), Long.parseLong(m.group(2)), m.group(3)))
        .filter(write -> write.ended() > endedAfter)
        .toList();
  }

  /** The end of what each process has printed beside its successes. */
  @Override
  public String toString() {
    return outputs.stream()
        .map(output -> "---\n" + output.tailWithout(".* ok"))
        .collect(Collectors.joining());
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
