package io.raftwood.server.warmup;

import io.raftwood.concurrent.Daemons;
import io.raftwood.kv.KvStore;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.server.http.PrivatePort;
import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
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

  /** The quick compiler takes a method after 200 calls, and several requests share an entry. */
  private static final int REQUESTS = 6_000;

  private static final Duration END_TIME = Duration.ofSeconds(5);

  private final Path directory;
  private final Duration limit;
  private final JRaftRuntime runtime;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile Optional<ScratchGroup> scratch = Optional.empty();
  private volatile boolean begun;
  private volatile boolean enough;

  /** The warm-up takes at most {@code limit}, which may be zero. */
  public WarmUp(Path dataDirectory, Duration limit, JRaftRuntime runtime) {
    this.directory = dataDirectory.resolve(DIRECTORY);
    this.limit = limit;
    this.runtime = runtime;
  }

  /**
   * Begins, on a thread of its own, once the node's ports are open.
   *
   * @param ports opens a private HTTP port for a store
   */
  public void start(Function<KvStore, PrivatePort> ports) {
    begun = true;
    Daemons.start("warm-up", () -> run(ports));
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

  private void run(Function<KvStore, PrivatePort> ports) {
    // A node that was killed may have left scratch data.
    deleteScratchData();
    try {
      if (isInProgress()) {
        exercise(ports);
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

  private void exercise(Function<KvStore, PrivatePort> ports)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    // A disk that hangs must not keep the node from being ready.
    var unused =
        runtime.ticker().schedule(() -> enough = true, limit.toNanos(), TimeUnit.NANOSECONDS);
    int responded = 0;
    try (ScratchGroup group = new ScratchGroup(runtime, directory, this::fault);
        ScratchClients clients = new ScratchClients()) {
      scratch = Optional.of(group);
      for (KvStore records : group.start()) {
        clients.connect(ports.apply(records));
      }
      while (!enough && responded < REQUESTS) {
        responded += clients.round();
      }
    }
    long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
    LOG.info("warmed up with {} requests in {} ms", responded, millis);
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
    if (begun) {
      ended.completeOnTimeout(null, END_TIME.toMillis(), TimeUnit.MILLISECONDS).join();
    }
  }
}
