package io.raftwood.bench.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Records the operations of one run. Thread-safe. Times are nanoseconds since the recorder was
 * made, from {@link System#nanoTime()}.
 */
public final class HistoryRecorder {
  private final LongSupplier clock;
  private final long origin;
  private final AtomicLong definite = new AtomicLong();
  private final Set<Invocation> open = new LinkedHashSet<>();
  private final List<Operation> finished = new ArrayList<>();

  public HistoryRecorder() {
    this(System::nanoTime);
  }

  /** A recorder on {@code clock}, which must never run backwards. */
  HistoryRecorder(LongSupplier clock) {
    this.clock = clock;
    this.origin = clock.getAsLong();
  }

  /**
   * Records that {@code client} is about to send a request; call this before sending the first
   * byte.
   */
  public Invocation invoke(int client, String key, Action action) {
    Invocation call = new Invocation(client, key, action, clock.getAsLong() - origin);
    synchronized (this) {
      open.add(call);
    }
    return call;
  }

  /** Number of operations with a definite outcome so far. */
  public long definiteCount() {
    return definite.get();
  }

  /** Everything recorded so far in order of invocation; calls without a response are unknown. */
  public synchronized List<Operation> operations() {
    List<Operation> all = new ArrayList<>(finished);
    open.forEach(
        call -> all.add(call.operation(OptionalLong.empty(), new OperationOutcome.Unknown())));
    all.sort(Comparator.comparingLong(Operation::invokedAt));
    return List.copyOf(all);
  }

  /** Writes {@link #operations()} to {@code file}, one JSON object for each line. */
  public void writeTo(Path file) {
    try (Writer writer = Files.newBufferedWriter(file, StandardCharsets.US_ASCII)) {
      for (Operation operation : operations()) {
        writer.append(operation.toJson()).append('\n');
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the history to " + file, e);
    }
  }

  private synchronized void finish(
      Invocation call, OptionalLong returnedAt, OperationOutcome outcome) {
    if (!open.remove(call)) {
      throw new IllegalStateException("the call was finished before");
    }
    finished.add(call.operation(returnedAt, outcome));
  }

  /** An operation in flight. */
  public final class Invocation {
    private final int client;
    private final String key;
    private final Action action;
    private final long invokedAt;

    private Invocation(int client, String key, Action action, long invokedAt) {
      this.client = client;
      this.key = key;
      this.action = action;
      this.invokedAt = invokedAt;
    }

    /** Records the outcome, once; call after the last byte of the response. */
    public void complete(OperationOutcome outcome) {
      long now = clock.getAsLong() - origin;
      boolean unknown = outcome instanceof OperationOutcome.Unknown;
      finish(this, unknown ? OptionalLong.empty() : OptionalLong.of(now), outcome);
      if (outcome.definite()) {
        definite.incrementAndGet();
      }
    }

    private Operation operation(OptionalLong returnedAt, OperationOutcome outcome) {
      return new Operation(client, key, action, invokedAt, returnedAt, outcome);
    }
  }
}
