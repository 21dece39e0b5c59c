package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.raftwood.raft.queue.BatchDelay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Batches the work of one follower that no client waits for, under a steady stream of small entries
 * (decision 39). The follower learns the commit index once per interval, and so applies many
 * entries at once. While entries commit without it, it also gets them in one message per interval.
 *
 * <p>Thread-safe; never blocks.
 */
final class AppendPacer {
  static final Duration INTERVAL_MAX = Duration.ofMillis(40);

  /** How long {@link #suspend} lasts; a pause of this length also ends a stream. */
  static final Duration PAUSE = Duration.ofSeconds(1);

  /** So many appends make a stream. */
  static final int STREAM_APPENDS = 32;

  /** The interval in round trips, and the most appends in one message. Held ones are in flight. */
  static final int BATCH = NodeOptionsFactory.INFLIGHT_APPENDS / 2;

  /** Beyond this, the bytes cost more than the message and its sync. */
  static final int BYTES_MAX = 64 << 10;

  private final Leader leader;
  private final BiConsumer<AppendEntriesRequest, InvokeCallback> network;

  /** The appends that wait to be sent; null if there are none. */
  private Batch held;

  private int streamAppends;
  private boolean outsideQuorum;
  private boolean hasDelayed;
  private long intervalNanos;
  private long addedNanos;
  private long commitToldNanos;
  private long resumesNanos;

  /** What the pacers of one leader share. Nothing of it may block. */
  record Leader(LongSupplier commitIndex, LongSupplier nanoClock, BatchDelay.Alarm alarm) {
    /** With a clock that stands still the interval is zero, and nothing is delayed. */
    static final Leader UNPACED = new Leader(() -> 0, () -> 0, (nanos, task) -> {});
  }

  /** {@code network} sends a request, and completes its callback later on another thread. */
  AppendPacer(Leader leader, BiConsumer<AppendEntriesRequest, InvokeCallback> network) {
    this.leader = leader;
    this.network = network;
    addedNanos = now();
    commitToldNanos = addedNanos;
    resumesNanos = addedNanos;
  }

  /** Sends {@code request} within the interval, after all earlier ones. */
  synchronized void add(AppendEntriesRequest request, InvokeCallback callback) {
    long now = now();
    long gap = now - addedNanos;
    addedNanos = now;
    streamAppends = gap >= PAUSE.toNanos() ? 0 : Math.min(STREAM_APPENDS, streamAppends + 1);
    boolean paced = isPacing(now) && isSmall(request);
    if (paced && held != null && held.isContinuedBy(request)) {
      held.extend(request, callback);
      if (held.callbacks.size() == BATCH) {
        flush();
      }
      return;
    }
    flush();
    if (paced && outsideQuorum && gap < intervalNanos) {
      hold(new Batch(request, callback));
    } else if (paced && now - commitToldNanos < intervalNanos) {
      hasDelayed = true;
      new Batch(request.toBuilder().setCommittedIndex(0).build(), callback).send();
    } else {
      commitToldNanos = now;
      new Batch(request, callback).send();
    }
  }

  /**
   * Somebody waits for a follower: sends what is held, and delays nothing for {@link #PAUSE}.
   *
   * @return whether anything was delayed since the last call
   */
  synchronized boolean suspend() {
    resumesNanos = now() + PAUSE.toNanos();
    flush();
    boolean delayed = hasDelayed;
    hasDelayed = false;
    return delayed;
  }

  private boolean isPacing(long now) {
    return streamAppends == STREAM_APPENDS && now - resumesNanos >= 0;
  }

  /** Probes and configurations have no data. */
  private static boolean isSmall(AppendEntriesRequest request) {
    int bytes = request.getData().size();
    return bytes > 0 && bytes <= BYTES_MAX / 2 && OutgoingEntries.hiddenBytes(request) == 0;
  }

  private void hold(Batch batch) {
    held = batch;
    hasDelayed = true;
    try {
      leader.alarm().ring(intervalNanos, () -> flushIfHeld(batch));
    } catch (RejectedExecutionException e) {
      flush(); // The node is stopping.
    }
  }

  private synchronized void flushIfHeld(Batch batch) {
    if (batch.equals(held)) {
      flush();
    }
  }

  private void flush() {
    if (held != null) {
      Batch due = held;
      held = null;
      due.send();
    }
  }

  private synchronized void replied(Batch batch, boolean success) {
    intervalNanos = Math.min(INTERVAL_MAX.toNanos(), BATCH * (now() - batch.sentNanos));
    outsideQuorum = success && leader.commitIndex().getAsLong() >= batch.lastIndex;
    if (!outsideQuorum) {
      flush();
    }
  }

  private long now() {
    return leader.nanoClock().getAsLong();
  }

  /** Consecutive appends in one request. Each of them gets its reply. */
  private final class Batch implements InvokeCallback {
    private final List<InvokeCallback> callbacks = new ArrayList<>();

    /** Null once it is sent: its data would stay on the heap until the reply. */
    private AppendEntriesRequest request;

    private long lastIndex;
    private long sentNanos;

    Batch(AppendEntriesRequest first, InvokeCallback callback) {
      request = first;
      lastIndex = first.getPrevLogIndex() + first.getEntriesCount();
      callbacks.add(callback);
    }

    /** Two incarnations of a node have the same address, but not the same peer ID. */
    boolean isContinuedBy(AppendEntriesRequest next) {
      return next.getTerm() == request.getTerm()
          && next.getPeerId().equals(request.getPeerId())
          && next.getPrevLogIndex() == lastIndex
          && request.getData().size() + next.getData().size() <= BYTES_MAX;
    }

    void extend(AppendEntriesRequest next, InvokeCallback callback) {
      request =
          request.toBuilder()
              .addAllEntries(next.getEntriesList())
              .setData(request.getData().concat(next.getData()))
              .setCommittedIndex(next.getCommittedIndex())
              .build();
      lastIndex += next.getEntriesCount();
      callbacks.add(callback);
    }

    void send() {
      sentNanos = now();
      network.accept(request, this);
      request = null;
    }

    @Override
    public void complete(Object result, Throwable failure) {
      // First, because JRaft's callback may commit the entries.
      replied(this, result instanceof AppendEntriesResponse reply && reply.getSuccess());
      callbacks.forEach(callback -> callback.complete(result, failure));
    }

    @Override
    public Executor executor() {
      return callbacks.get(0).executor();
    }
  }
}
