package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Await;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.RespCodec;
import java.io.File;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Redis itself, as a process behind a socket in a directory, and a connection to it. */
public final class RedisServer implements AutoCloseable {
  private final Process process;
  private final SocketChannel channel;
  private final RespCodec connection;

  private RedisServer(Process process, SocketChannel channel) {
    this.process = process;
    this.channel = channel;
    this.connection =
        new RespCodec(Channels.newInputStream(channel), Channels.newOutputStream(channel));
  }

  /**
   * The program, if it is installed. It is also what checks Redis' files, which Debian has in a
   * package of tools that starts no server.
   */
  public static Optional<Path> program() {
    return program("redis-server", "redis-check-rdb");
  }

  /** The first of these programs that is installed. */
  public static Optional<Path> program(String... names) {
    return Stream.of(names)
        .flatMap(name ->
            Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name)))
        .filter(path -> path.toFile().canExecute())
        .findFirst();
  }

  /** Starts it with no port, and nothing on disk but its log, unless {@code settings} say so. */
  public static RedisServer start(Path program, Path directory, String... settings)
      throws IOException {
    Path socket = directory.resolve("socket");
    // Its name tells the program what to be.
    Path server = Files.createSymbolicLink(directory.resolve("redis-server"), program);
    List<String> command = new ArrayList<>(List.of(server.toString(), "--bind", "127.0.0.1"));
    command.addAll(List.of("--port", "0", "--unixsocket", socket.toString(), "--save", ""));
    command.addAll(List.of(settings));
    ProcessBuilder builder = new ProcessBuilder(command);
    // SORT ALPHA follows the locale.
    builder.environment().put("LC_ALL", "C");
    Process process =
        builder
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .directory(directory.toFile())
            .start();
    SocketChannel channel =
        Await.value(Duration.ofMinutes(1), () -> "redis-server listens", () -> connect(socket));
    Files.delete(server);
    return new RedisServer(process, channel);
  }

  private static Optional<SocketChannel> connect(Path socket) {
    try {
      return Optional.of(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The replies to {@code calls}, which are sent together; they must fit into the socket. */
  public List<RedisReply> call(List<List<Bytes>> calls) throws IOException {
    return connection.call(calls);
  }

  /** Another connection, which the caller closes. */
  SocketChannel another() throws IOException {
    return SocketChannel.open(channel.getRemoteAddress());
  }

  @Override
  public void close() throws IOException {
    channel.close();
    process.destroyForcibly().onExit().join();
  }
}
