package io.raftwood.cli.transfer.follow;

import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.follow.changes.ChangeLog;
import io.raftwood.cli.transfer.redis.RedisSource;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The thread that receives the source's changes, and reconnects for as long as that can help. */
final class ChangeReceiver implements AutoCloseable {
  private static final long PAUSE_NANOS = 250_000_000;

  private final Supplier<RedisSource> source;
  private final SourceMonitor monitor;
  private final ChangeLog log;
  private final Consumer<String> newHistory;
  private CompletableFuture<OptionalLong> running =
      CompletableFuture.completedFuture(OptionalLong.empty());
  private volatile Optional<ReplicaLink> link = Optional.empty();
  private volatile String history;
  private volatile String outage = "";
  private volatile boolean closed;

  /**
   * {@code newHistory} gets the ID after a failover, before any change of the new master is logged.
   */
  ChangeReceiver(
      Supplier<RedisSource> source,
      SourceMonitor monitor,
      ChangeLog log,
      String history,
      Consumer<String> newHistory) {
    this.source = source;
    this.monitor = monitor;
    this.log = log;
    this.history = history;
    this.newHistory = newHistory;
  }

  /** Goes on with the link that has delivered the snapshot, or with a new one. */
  void start(Optional<ReplicaLink> first) {
    link = first;
    outage = first.isPresent() ? "" : "connecting";
    running =
        CompletableFuture.supplyAsync(
            this::run, task -> new Thread(task, "follow-receiver").start());
  }

  private OptionalLong run() {
    while (!closed) {
      try (ReplicaLink open = link.isPresent() ? link.get() : connect()) {
        if (!outage.isEmpty() && !closed) {
          OptionalLong divergence = open.resume(history, log.end());
          if (divergence.isPresent()) {
            return divergence;
          }
          newHistory.accept(open.history());
          history = open.history();
          outage = "";
        }
        if (!closed) {
          open.receive(log, monitor::isShuttingDown);
        }
      } catch (IOException e) {
        outage = IoErrors.reason(e);
        link = Optional.empty();
        LockSupport.parkNanos(closed ? 0 : PAUSE_NANOS);
      }
    }
    return OptionalLong.empty();
  }

  private ReplicaLink connect() throws IOException {
    try {
      // Another server may give its changes another meaning, which must be known before them.
      monitor.ask();
      link = Optional.of(new ReplicaLink(source.get()));
      return link.orElseThrow();
    } catch (CommandFailedException e) {
      if (e.exitCode() == ExitCode.USAGE) {
        throw e;
      }
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Why nothing is being received; empty while the source is connected. */
  String outage() {
    return outage;
  }

  /**
   * The source's offset at this moment; empty while its history is not the one that is received.
   */
  OptionalLong sourceOffset() {
    return monitor.ask().offsetIn(history);
  }

  /**
   * Throws what has ended the thread. If it has ended because a new master lacks the end of the
   * log, returns the last offset that they share.
   */
  OptionalLong check() {
    try {
      return running.getNow(OptionalLong.empty());
    } catch (CompletionException e) {
      throw e.getCause() instanceof CommandFailedException failure ? failure : e;
    }
  }

  @Override
  public void close() {
    closed = true;
    link.ifPresent(ReplicaLink::close);
    running.exceptionally(failure -> OptionalLong.empty()).join();
  }
}
