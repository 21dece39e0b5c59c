package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cli.CliRun;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.it.CliProcess;
import io.raftwood.it.Cluster;
import io.raftwood.redis.machine.RedisServer;
import io.raftwood.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A real Redis or Valkey, and the command lines that import from it. */
final class FollowedRedis implements AutoCloseable {
  static final String REDIS_7 = "redis-server";
  static final String REDIS_8 = "redis8-server";
  static final String VALKEY = "valkey-server";

  /** After a server's name: imports connect to it with TLS. */
  static final String OVER_TLS = " over TLS";

  final int port = FreePorts.take(1).get(0);
  private final Optional<Integer> tlsPort;
  private final Cluster cluster;
  private final Path state;
  private final RedisServer server;

  /** All servers with the same {@code directory} share the state of their imports. */
  FollowedRedis(String kind, Cluster cluster, Path directory) throws IOException {
    String name = kind.replace(OVER_TLS, "");
    tlsPort = kind.endsWith(OVER_TLS) ? Optional.of(FreePorts.take(1).get(0)) : Optional.empty();
    Optional<Path> program =
        name.equals(REDIS_7) ? RedisServer.program() : RedisServer.program(name);
    assumeTrue(program.isPresent(), name + " is not installed");
    this.cluster = cluster;
    state = directory.resolve("state");
    server =
        RedisServer.start(
            program.get(),
            Files.createDirectory(directory.resolve("" + port)),
            "--port",
            "" + port,
            "--repl-diskless-sync-delay",
            "0",
            "--enable-module-command",
            "local",
            "--databases",
            "17",
            "--repl-backlog-size",
            "64mb");
    if (tlsPort.isPresent()) {
      TlsFiles files = TestCertificates.node("n1");
      send(
          "CONFIG SET tls-auth-clients no tls-cert-file '%s' tls-key-file '%s'"
              .formatted(files.certificate(), files.key()),
          "CONFIG SET tls-port " + tlsPort.get());
    }
  }

  /** Sends inline commands, none of which may fail, and returns the last reply. */
  static String send(int port, String... lines) throws IOException {
    String reply = "";
    try (RespClient client = new RespClient(port)) {
      for (String line : lines) {
        reply = client.send(line + "\r\n").reply().strip();
        assertThat(reply).as(line).doesNotStartWith("-");
      }
    }
    return reply;
  }

  String send(String... lines) throws IOException {
    return send(port, lines);
  }

  /** The number after {@code prefix} in {@code INFO}; 0 if there is none. */
  long info(String prefix) throws IOException {
    Matcher number = Pattern.compile(prefix + "(\\d+)").matcher(send("INFO all"));
    return number.find() ? Long.parseLong(number.group(1)) : 0;
  }

  String[] arguments(String options) {
    Stream<String> source =
        tlsPort
            .map(secure ->
                Stream.of(
                    "rediss://127.0.0.1:" + secure,
                    "--from-ca=" + TestCertificates.node("n1").ca()))
            .orElseGet(() -> Stream.of("redis://127.0.0.1:" + port));
    return Stream.of(
            Stream.of("import", "--state=" + state, "-e", CliProcess.endpoints(cluster)),
            source,
            Stream.of(options.split(" ")))
        .flatMap(part -> part)
        .toArray(String[]::new);
  }

  /** Runs an import in this process, and returns what it has printed. */
  String importing(int exitCode, String options) {
    CliRun run = CliRun.of(arguments(options));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
    return run.out() + run.err();
  }

  /** The same on a thread of its own. */
  CompletableFuture<String> importingAside(int exitCode, String options) {
    return CompletableFuture.supplyAsync(
        () -> importing(exitCode, options), Thread.ofPlatform().daemon().name("follower")::start);
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
