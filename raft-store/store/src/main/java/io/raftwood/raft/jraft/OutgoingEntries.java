package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.raft.jraft.patch.LargeEntries;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;

/**
 * The ordered queue of appends from a leader to one follower. A message with a {@linkplain
 * LargeEntries large entry} is loaded and sent on a thread of its own, as is what follows it until
 * then: the calling thread has locked the replicator, for which the follower's heartbeats wait.
 */
final class OutgoingEntries {
  /** Bounds the unacknowledged large entries of all groups to one peer, which must buffer them. */
  private static final int WINDOW_BYTES = 32 << 20;

  /** The entry as it is stored, decoded, and in the message. */
  private static final int COPIES = 3;

  /** One for each peer, so that a peer that hangs holds up no other. */
  private static final Map<Endpoint, Semaphore> WINDOWS = new ConcurrentHashMap<>();

  private final Semaphore window;
  private final LongFunction<Optional<LogEntry>> log;
  private final AtomicInteger waiting = new AtomicInteger();
  private final Executor thread = FileThreads.pool(1, "raft-send-large");

  /** One message on its way to the network. It is either sent or failed. */
  interface Message {
    /** Whether the follower is still connected: dialing it would hold the memory for long. */
    boolean isConnected();

    /** Sends {@code request}, and runs {@code over} on its reply or failure. */
    void send(AppendEntriesRequest request, Runnable over);

    void fail(Exception failure);
  }

  /** To {@code follower}; {@code log} loads a whole entry by its index. */
  OutgoingEntries(Endpoint follower, LongFunction<Optional<LogEntry>> log) {
    this.log = log;
    window = WINDOWS.computeIfAbsent(follower, peer -> new Semaphore(WINDOW_BYTES, true));
  }

  /** Whether messages are queued here, so that the follower cannot have replied to them. */
  boolean isBusy() {
    return waiting.get() > 0;
  }

  /** Sends {@code request}, now or later. Never blocks. */
  void add(AppendEntriesRequest request, Message message) {
    int hidden = hiddenBytes(request);
    Runnable send =
        hidden > 0
            ? () -> sendLarge(request, hidden, message)
            : () -> message.send(request, () -> {});
    if (hidden == 0 && !isBusy()) {
      send.run();
      return;
    }
    waiting.incrementAndGet();
    thread.execute(() -> {
      try {
        send.run();
      } finally {
        waiting.decrementAndGet();
      }
    });
  }

  /** Only the last entry of a message can be a placeholder. */
  static int hiddenBytes(AppendEntriesRequest request) {
    int count = request.getEntriesCount();
    if (count == 0
        || request.getEntries(count - 1).getDataLen() != LargeEntries.PLACEHOLDER_BYTES) {
      return 0;
    }
    ByteString data = request.getData();
    return LargeEntries.hiddenBytes(
        data.substring(data.size() - LargeEntries.PLACEHOLDER_BYTES).asReadOnlyByteBuffer());
  }

  private void sendLarge(AppendEntriesRequest request, int bytes, Message message) {
    int permits = Math.min(bytes, WINDOW_BYTES);
    window.acquireUninterruptibly(permits);
    WorkingMemory.Grant memory = WorkingMemory.OF_PROCESS.grant(WorkingMemory.Purpose.REPLICATION);
    try {
      AppendEntriesRequest whole;
      try {
        requireConnection(message);
        memory.grow((long) COPIES * bytes).join();
        requireConnection(message);
        whole = loaded(request);
      } catch (RuntimeException e) {
        window.release(permits);
        message.fail(e);
        return;
      }
      message.send(whole, () -> window.release(permits));
    } finally {
      memory.release();
    }
  }

  private static void requireConnection(Message message) {
    if (!message.isConnected()) {
      throw new IllegalStateException("the connection has closed");
    }
  }

  private AppendEntriesRequest loaded(AppendEntriesRequest request) {
    int last = request.getEntriesCount() - 1;
    EntryMeta meta = request.getEntries(last);
    long index = request.getPrevLogIndex() + 1 + last;
    LogEntry entry =
        log.apply(index)
            .filter(found -> found.getId().getTerm() == meta.getTerm())
            .orElseThrow(() -> new IllegalStateException("entry " + index + " has left the log"));
    ByteString before =
        request.getData().substring(0, request.getData().size() - LargeEntries.PLACEHOLDER_BYTES);
    return request.toBuilder()
        .setEntries(last, meta.toBuilder().setDataLen(entry.getData().remaining()))
        .setData(before.concat(UnsafeByteOperations.unsafeWrap(entry.getData().slice())))
        .build();
  }
}
