package io.raftwood.server.redis.session;

import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.redis.RedisReply;
import io.raftwood.server.client.Reservation;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.redis.resp.RequestMemory;
import java.util.Optional;

/** One connection's part of the shared memory budget for requests. For one thread. */
public final class ConnectionMemory implements RequestMemory {
  /** The maximum size of a request from an unauthenticated client. */
  private static final int STRANGER_BYTES_MAX = 64 << 10;

  private final ByteBudget budget;
  private final long requestBytesMax;
  private final ConnectionUser user;
  private final Reservation work;
  private long held;
  private boolean closed;

  public ConnectionMemory(SharedContext shared, ConnectionUser user) {
    this(shared.budget(), 2L * shared.settings().limits().bodyBytesMax(), user);
  }

  /** Takes from {@code budget}, at most {@code requestBytesMax} for a request. */
  public ConnectionMemory(ByteBudget budget, long requestBytesMax, ConnectionUser user) {
    this.budget = budget;
    this.requestBytesMax = requestBytesMax;
    this.user = user;
    this.work = new Reservation(budget);
  }

  /** The memory of the command being executed; released with its reply. */
  public Reservation work() {
    return work;
  }

  /** Reserves so many bytes for copies of a transaction; small ones are free. */
  public void reserveCopy(long bytes) {
    if (bytes > ByteBudget.SHORT_BYTES) {
      work.add(bytes);
    }
  }

  @Override
  public Optional<RedisReply.Error> take(long bytes, long whole) {
    boolean modest = whole <= STRANGER_BYTES_MAX && budget.isMostlyFree();
    if (!modest && !user.isAdmitted()) {
      return Optional.of(Refusals.stranger(user));
    }
    if (whole > requestBytesMax) {
      return Optional.of(
          RedisReply.Error.of(
              "the request is too long: its arguments may have " + requestBytesMax + " bytes"));
    }
    return acquire(bytes, whole)
        ? Optional.empty()
        : Optional.of(
            new RedisReply.Error(
                "TRYAGAIN", "overloaded, nothing was done: too many large requests are in flight"));
  }

  @Override
  public long footprint(long bytes) {
    return MemoryMeter.footprint(bytes);
  }

  @Override
  public void release(long bytes) {
    if (!closed) {
      held -= bytes;
      budget.release(bytes);
    }
  }

  private boolean acquire(long bytes, long whole) {
    boolean there = !closed && budget.tryAcquire(bytes, whole);
    held += there ? bytes : 0;
    return there;
  }

  public void close() {
    release(held);
    work.close();
    closed = true;
  }
}
