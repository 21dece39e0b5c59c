package io.raftwood.server.warmup;

import io.raftwood.concurrent.Daemons;
import io.raftwood.membership.report.WarmingNodes;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.server.client.port.PrivatePort;
import io.raftwood.server.config.RedisConfig;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.http.HttpEndpoint;
import io.raftwood.storage.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The JIT warm-up: a newly started node serves requests on scratch data. The JVM compiles only code
 * that has run often: without this the first clients wait for seconds. Whatever goes wrong here
 * ends the warm-up, never the node. Thread-safe.
 */
public final class WarmUp implements AutoCloseable {
  public static final String DIRECTORY = "warm-up";

  private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

  /**
   * The quick compiler takes a method after 200 calls. The requests of a round share an entry, and
   * each Redis command gets about as many calls.
   */
  private static final int ROUNDS = 375;

  private static final int CONNECTIONS_PER_PORT = 8;
  private static final int RESPONSE_MILLIS = 5_000;
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration END_TIME = Duration.ofSeconds(5);

  private final String self;
  private final Path directory;
  private final Duration limit;
  private final RedisConfig redis;
  private final JRaftRuntime runtime;
  private final List<Socket> sockets = new ArrayList<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private volatile Optional<ScratchGroup> scratch = Optional.empty();
  private volatile boolean begun;
  private volatile boolean enough;
  private volatile Deadline pauseEnd = Deadline.after(Duration.ZERO);

  public WarmUp(ServerConfig config, JRaftRuntime runtime) {
    this.self = config.node().name();
    this.directory = config.node().dataDir().resolve(DIRECTORY);
    this.limit = config.node().warmUp();
    this.redis = config.redis();
    this.runtime = runtime;
  }

  /**
   * To be called once the node's ports are open. The warm-up runs on a thread of its own after
   * {@link #release}, or when it has waited for as long as it may take.
   */
  public void start(HttpEndpoint http) {
    begun = true;
    released.completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS);
    Daemons.start("warm-up", () -> run(http));
  }

  /** Lets the warm-up begin after {@code delay}. */
  public void release(Duration delay) {
    released.completeOnTimeout(null, delay.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Leaves the CPU to clients for {@code time} from now, which counts towards the limit. */
  public void pause(Duration time) {
    pauseEnd = Deadline.after(time);
  }

  /** Whether the warm-up is in progress, so that clients should prefer other nodes. */
  public boolean isInProgress() {
    return !limit.isZero() && !enough;
  }

  /** The scratch replica that takes requests which were forwarded to {@code group}, if any. */
  public Optional<RaftGroup> replica(String group) {
    return group.equals(ScratchGroup.NAME)
        ? scratch.flatMap(ScratchGroup::leader)
        : Optional.empty();
  }

  private void run(HttpEndpoint http) {
    // A node that was killed may have left scratch data.
    deleteScratchData();
    try {
      released.join();
      if (isInProgress()) {
        exercise(http);
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      LOG.warn("the warm-up has ended early; the node keeps running: {}", e.toString());
    } finally {
      enough = true;
      scratch = Optional.empty();
      deleteScratchData();
      ended.complete(null);
    }
  }

  private void exercise(HttpEndpoint http) throws IOException, InterruptedException {
    long start = System.nanoTime();
    // A disk that hangs must not keep the node from being ready.
    var unused =
        runtime.ticker().schedule(() -> enough = true, limit.toNanos(), TimeUnit.NANOSECONDS);
    awaitTurn();
    if (enough) {
      LOG.info("warmed up by the requests of clients");
      return;
    }
    int responses = 0;
    int replies = 0;
    try (ScratchGroup group = new ScratchGroup(runtime, directory, this::fault);
        ScratchRedis services = new ScratchRedis(group, runtime);
        Closeable connections = this::disconnect) {
      scratch = Optional.of(group);
      runtime.ownPort().ifPresent(this::greet);
      group.start();
      HttpClients httpClients =
          new HttpClients(connect(group.records().stream().map(http::privatePort).toList()));
      RedisClients redisClients =
          new RedisClients(
              connect(redis.hasDataPort() ? services.start(redis, http.shared()) : List.of()),
              error -> {
                throw new IllegalStateException("a Redis command got " + error);
              });
      // In turns, so that the profiles of shared code have both before it is compiled.
      for (int round = 0; !enough && round < ROUNDS; round++) {
        responses += httpClients.round();
        replies += redisClients.round();
        awaitTurn();
      }
    }
    long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
    LOG.info(
        "warmed up with {} HTTP requests and {} Redis commands in {} ms",
        responses,
        replies,
        millis);
  }

  private void awaitTurn() throws InterruptedException {
    while (!pauseEnd.passed() && !enough) {
      Thread.sleep(POLL);
    }
  }

  /**
   * A JVM's first connection can take longer than JRaft waits for that to the learner, and JRaft
   * would log errors. So a message whose failure does not matter goes first.
   */
  private void greet(PeerTransport ownPort) {
    ownPort
        .call(
            runtime.address(),
            PeerMessageKind.WARMING,
            WarmingNodes.message(self),
            Duration.ofMillis(RESPONSE_MILLIS))
        .handle((reply, failure) -> reply)
        .join();
  }

  private List<Socket> connect(List<PrivatePort> ports) throws IOException, InterruptedException {
    List<Socket> connected = new ArrayList<>();
    for (PrivatePort port : ports) {
      List<Socket> some = Stream.generate(Socket::new).limit(CONNECTIONS_PER_PORT).toList();
      sockets.addAll(some);
      for (Socket socket : some) {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(RESPONSE_MILLIS);
      }
      port.connect(some);
      connected.addAll(some);
    }
    return connected;
  }

  private void disconnect() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private void fault(String what, Throwable cause) {
    LOG.warn("the warm-up ends early; the node keeps running: {}: {}", what, String.valueOf(cause));
    enough = true;
  }

  private void deleteScratchData() {
    try {
      DurableFiles.deleteTree(directory);
    } catch (IOException e) {
      LOG.warn("{} is not needed, and cannot be deleted: {}", directory, e.toString());
    }
  }

  /** Ends the warm-up, and waits briefly for its replicas to stop. */
  @Override
  public void close() {
    enough = true;
    released.complete(null);
    if (begun) {
      ended.completeOnTimeout(null, END_TIME.toMillis(), TimeUnit.MILLISECONDS).join();
    }
  }
}
