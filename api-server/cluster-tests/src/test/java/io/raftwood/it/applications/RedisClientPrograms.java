package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.fixtures.Checkout;
import io.raftwood.it.Await;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The programs of {@code test/redis-clients}. Each gets the ports of all nodes, the leader's first.
 * It uses its clients, prints {@code ready} and waits for a line, which comes when the leader is
 * dead. Then it uses the same clients again and ends with 0.
 */
final class RedisClientPrograms implements AutoCloseable {
  private static final Path SOURCES = Checkout.path("api-server/test/redis-clients");
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** Where the script {@code run} has put the large clients; empty = they are left out. */
  private static final String LARGE = TestSettings.text("redis-clients", "");

  /** Debian's, which sees Debian's packages whatever else is on the path. */
  private static final String PYTHON = "/usr/bin/python3";

  private final Path directory;
  private final List<Program> started = new ArrayList<>();

  private record Program(String name, Process process, ProgramOutput printed) {
    String output() {
      return name + ":\n" + printed;
    }
  }

  /** What they print goes into {@code directory}. */
  RedisClientPrograms(Path directory) {
    this.directory = directory;
  }

  /** Starts them one by one, which leaves the nodes a processor. */
  void start(List<Integer> ports) throws IOException, InterruptedException {
    assumeTrue(succeeds("redis-benchmark", "--version"), "needs redis-tools");
    assumeTrue(succeeds(PYTHON, "-c", "import redis"), "needs python3-redis");
    start("tools.sh", ports, "bash");
    start("redis_py.py", ports, PYTHON);
    if (!LARGE.isEmpty()) {
      String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
      String jars = Files.readString(Path.of(LARGE, "class-path"));
      start("node-clients.cjs", ports, "env", "NODE_PATH=" + LARGE + "/node_modules", "node");
      start("LettuceAndSpring.java", ports, java, PackagedProgram.QUICK_COMPILER, "-cp", jars);
      run("go-redis", ports, List.of(LARGE + "/go-redis"));
    }
  }

  private void start(String name, List<Integer> ports, String... interpreter) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(interpreter));
    arguments.add(SOURCES.resolve(name).toString());
    run(name, ports, arguments);
  }

  private void run(String name, List<Integer> ports, List<String> command) throws IOException {
    List<String> arguments = new ArrayList<>(command);
    ports.forEach(port -> arguments.add(port.toString()));
    ProcessBuilder builder = new ProcessBuilder(arguments);
    ProgramOutput printed = new ProgramOutput(builder, directory);
    Process process = builder.start();
    Program program = new Program(name, process, printed);
    started.add(program);
    Await.until(
        "the clients have been used",
        LIMIT,
        () -> !process.isAlive() || printed.lines().contains("ready"),
        program::output);
    assertThat(process.isAlive()).as(program::output).isTrue();
  }

  private static boolean succeeds(String... command) throws InterruptedException {
    try {
      return new ProcessBuilder(command).start().waitFor() == 0;
    } catch (IOException absent) {
      return false;
    }
  }

  /** Tells all that the leader is dead. */
  void goOn() throws IOException {
    for (Program program : started) {
      try (OutputStream input = program.process().getOutputStream()) {
        input.write('\n');
      }
    }
  }

  /** Waits until all have ended well, and prints the errors that they met on the way. */
  void assertSurvived() {
    for (Program program : started) {
      Await.until("the clients go on", LIMIT, () -> !program.process().isAlive(), program::output);
      assertThat(program.process().exitValue()).as(program::output).isZero();
      program.output().lines().distinct().forEach(line -> TestSettings.say("RedisIT", line));
    }
  }

  @Override
  public void close() {
    for (Program program : started) {
      program.process().descendants().forEach(ProcessHandle::destroyForcibly);
      program.process().destroyForcibly();
    }
  }
}
