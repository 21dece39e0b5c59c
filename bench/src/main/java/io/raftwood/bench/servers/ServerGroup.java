package io.raftwood.bench.servers;

import io.raftwood.bench.load.ServerProcesses;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The processes of one peer's servers. Not thread-safe. */
final class ServerGroup implements AutoCloseable {
  private static final long STOP_SECONDS = 10;

  private final List<Process> members = new CopyOnWriteArrayList<>();
  private final EndWithProgram end = EndWithProgram.processes(this::pids);
  private final Map<String, String> environment;
  private final Distance distance;

  ServerGroup(Map<String, String> environment, Distance distance) {
    this.environment = environment;
    this.distance = distance;
  }

  /** The first of {@code names} that is a program on the path. */
  static Optional<Path> program(String... names) {
    // Servers may be in /usr/sbin, which by default is only on root's path.
    String path = System.getenv().getOrDefault("PATH", "") + File.pathSeparator + "/usr/sbin";
    return Stream.of(names)
        .flatMap(name -> Stream.of(path.split(File.pathSeparator)).map(at -> Path.of(at, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Starts servers, and waits until they serve. */
  interface Start {
    /** A peer for each way to ask them; {@code servers} takes their processes. */
    List<Peer> peers(ServerGroup servers) throws IOException, InterruptedException;
  }

  /** What {@code start} makes of a new group; no process is left when it fails. */
  static List<Peer> started(Map<String, String> environment, Distance distance, Start start)
      throws IOException, InterruptedException {
    ServerGroup servers = new ServerGroup(environment, distance);
    try {
      return start.peers(servers);
    } catch (IOException | InterruptedException | RuntimeException e) {
      servers.close();
      throw e;
    }
  }

  /**
   * Runs {@code command} to its end.
   *
   * @throws IOException with {@code what} and its output, if it fails
   */
  static void run(String what, Map<String, String> environment, List<String> command)
      throws IOException, InterruptedException {
    Process process = builder(command, environment).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(what + ": " + output.strip());
    }
  }

  /** Starts one more, which writes what it says to {@code log}. */
  void start(List<String> command, Path log) throws IOException {
    members.add(builder(command, environment).redirectOutput(log.toFile()).start());
  }

  private static ProcessBuilder builder(List<String> command, Map<String, String> environment) {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(environment);
    return builder;
  }

  /** The port at which the other members reach the one that listens on {@code port}. */
  int advertised(int port) throws IOException {
    return distance.across(port);
  }

  ServerProcesses processes() {
    return new ServerProcesses(pids());
  }

  private List<Long> pids() {
    return members.stream().map(Process::pid).toList();
  }

  /** Ends all that still run. */
  @Override
  public void close() {
    end.close();
    members.forEach(Process::destroy);
    try {
      for (Process member : members) {
        if (!member.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
          member.destroyForcibly();
        }
      }
    } catch (InterruptedException e) {
      members.forEach(Process::destroyForcibly);
      Thread.currentThread().interrupt();
    }
  }
}
