package io.raftwood.cli.transfer.follow;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.transfer.redis.RedisInfo;
import io.raftwood.cli.transfer.redis.RedisSource;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Polls a followed source's {@code INFO}, on a thread and a connection of its own. Thread-safe. */
final class SourceMonitor implements AutoCloseable {
  private static final long PAUSE_NANOS = 500_000_000;

  private final Supplier<RedisSource> source;
  private final Consumer<RedisInfo> observer;
  private volatile Optional<RedisSource> connection = Optional.empty();
  private volatile boolean shuttingDown;
  private volatile boolean closed;

  /** {@code observer} gets the replies in their order, and none after {@link #close}. */
  SourceMonitor(Supplier<RedisSource> source, Consumer<RedisInfo> observer) {
    this.source = source;
    this.observer = observer;
  }

  void start() {
    Thread thread = new Thread(this::run, "follow-monitor");
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    while (!closed) {
      try (RedisSource redis = source.get()) {
        connection = Optional.of(redis);
        while (!closed) {
          sample(redis);
          LockSupport.parkNanos(PAUSE_NANOS);
        }
      } catch (CommandFailedException e) {
        // The lag says that the source's offset is unknown.
        shuttingDown = false;
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  /**
   * The source's state at this moment.
   *
   * @throws CommandFailedException if it does not tell
   */
  RedisInfo ask() {
    try (RedisSource redis = source.get()) {
      return sample(redis);
    }
  }

  private synchronized RedisInfo sample(RedisSource redis) {
    RedisInfo info = new RedisInfo(redis);
    shuttingDown = info.isShuttingDown();
    if (!closed) {
      observer.accept(info);
    }
    return info;
  }

  boolean isShuttingDown() {
    return shuttingDown;
  }

  @Override
  public void close() {
    closed = true;
    connection.ifPresent(RedisSource::close);
    // Waits for a call of the observer.
    synchronized (this) {
      connection = Optional.empty();
    }
  }
}
