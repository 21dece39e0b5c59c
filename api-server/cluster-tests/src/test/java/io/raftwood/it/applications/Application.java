package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.fixtures.Checkout;
import io.raftwood.it.Await;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A running program of {@code test/applications}, whose README says what they take and print. */
public final class Application implements AutoCloseable {
  private static final Path SOURCES = Checkout.path("api-server/test/applications");

  /** Where {@code .ci/install} puts the libraries from npm; it ends with those. */
  private static final Path NODE_MODULES = Checkout.path("target/tools/applications/node_modules");

  /** Debian's Python sees Debian's packages, whatever else is on the path. */
  private static final Map<String, String> INTERPRETERS =
      Map.of("py", "/usr/bin/python3", "rb", "ruby", "cjs", "node", "php", "php");

  private final String name;
  private final ProgramOutput output;
  private final Process process;

  /**
   * Starts {@code program}.
   *
   * @param ports of the nodes, in the order in which it tries them
   * @param directory gets what it prints
   */
  public Application(String program, List<Integer> ports, Path directory, String... arguments)
      throws IOException {
    this(program, ports, directory, Map.of(), arguments);
  }

  /** Starts it with further environment {@code variables}. */
  public Application(
      String program,
      List<Integer> ports,
      Path directory,
      Map<String, String> variables,
      String... arguments)
      throws IOException {
    name = program + " " + String.join(" ", arguments);
    List<String> argv = new ArrayList<>();
    argv.add(INTERPRETERS.get(program.substring(program.lastIndexOf('.') + 1)));
    argv.add(SOURCES.resolve(program).toString());
    argv.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(argv);
    output = new ProgramOutput(builder, directory);
    Map<String, String> environment = builder.environment();
    environment.put("PORTS", ports.stream().map(String::valueOf).collect(Collectors.joining(",")));
    environment.put("NODE_PATH", NODE_MODULES.toString());
    environment.put("PYTHONDONTWRITEBYTECODE", "1");
    environment.putAll(variables);
    process = builder.start();
  }

  /** Skips the tests if the libraries are missing. */
  public static void assumeInstalled() {
    assumeTrue(Files.isDirectory(NODE_MODULES), "needs the libraries that .ci/install installs");
  }

  public boolean running() {
    return process.isAlive();
  }

  /** Its standard input. */
  public PrintStream input() {
    return new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
  }

  /** Waits until it has ended with exit code 0. */
  public void awaitSuccess(Duration limit) {
    Await.until(name + " ends", limit, () -> !running(), this::toString);
    assertThat(process.exitValue()).as(this::toString).isZero();
  }

  /** The rest of each complete line of its standard output that begins with {@code prefix}. */
  public List<String> printed(String prefix) {
    return output.lines().stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  /** The end of what it has printed beside its progress. */
  @Override
  public String toString() {
    return "--- " + name + "\n" + output.tailWithout("(done|accepted) \\d+");
  }

  @Override
  public void close() {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
  }
}
