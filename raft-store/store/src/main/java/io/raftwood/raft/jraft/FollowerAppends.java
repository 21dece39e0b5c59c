package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.raftwood.raft.jraft.patch.AppendLimits;
import io.raftwood.raft.jraft.patch.IncomingEntries;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** The appends to one follower: paced, queued, and counted in the limits until their replies. */
final class FollowerAppends {
  private final Link link;
  private volatile AppendLimits current;
  private final OutgoingEntries queue;
  private final AppendPacer pacer;
  private final AtomicInteger inFlight = new AtomicInteger();
  private final AtomicInteger largeInFlight = new AtomicInteger();

  /** The follower's connection for entries. */
  interface Link {
    boolean isConnected();

    /** Sends {@code request}, which may take {@code extraMillis} longer than a small one. */
    void send(AppendEntriesRequest request, InvokeCallback callback, long extraMillis)
        throws InterruptedException, RemotingException;

    /** JRaft has processed a reply. */
    void replied();
  }

  FollowerAppends(
      Link link, AppendLimits limits, OutgoingEntries queue, AppendPacer.Leader leader) {
    this.link = link;
    current = limits;
    this.queue = queue;
    pacer = new AppendPacer(leader, this::enqueue);
  }

  /** Counts later appends in {@code limits}; returns whether they were others until now. */
  boolean countIn(AppendLimits limits) {
    boolean others = !limits.equals(current);
    current = limits;
    return others;
  }

  /** Where appends are added. */
  AppendPacer pacer() {
    return pacer;
  }

  /** Whether appends wait for a large entry. */
  boolean isBusy() {
    return queue.isBusy();
  }

  /** Whether an append has been sent, and has got no reply yet. */
  boolean awaitsReply() {
    return inFlight.get() > 0;
  }

  /** Whether one of those is so large that the follower needs working memory for it. */
  boolean awaitsMemory() {
    return largeInFlight.get() > 0;
  }

  private void enqueue(AppendEntriesRequest request, InvokeCallback callback) {
    Append append = new Append(request.getData().size(), callback);
    if (link.isConnected()) {
      queue.add(request, append);
    } else {
      // Connecting here would block the ticker, or the replicator and its heartbeats.
      append.fail(new RemotingException("not connected yet"));
    }
  }

  /** One message, and its reply. */
  private final class Append implements InvokeCallback, OutgoingEntries.Message {
    private final InvokeCallback callback;
    private final AppendLimits limits = current;
    private final long queuedBytes;
    private final AtomicReference<Runnable> whenOver;

    Append(long queuedBytes, InvokeCallback callback) {
      this.callback = callback;
      this.queuedBytes = queuedBytes;
      // The message is on the heap from now on, even while it waits behind a large entry.
      limits.sending(queuedBytes);
      whenOver = new AtomicReference<>(() -> limits.sent(queuedBytes));
    }

    @Override
    public boolean isConnected() {
      return link.isConnected();
    }

    @Override
    public void send(AppendEntriesRequest request, Runnable over) {
      long bytes = request.getData().size();
      long extraMillis = limits.sending(bytes - queuedBytes);
      int large = bytes > IncomingEntries.FREE_BYTES ? 1 : 0;
      largeInFlight.addAndGet(large);
      inFlight.incrementAndGet();
      whenOver.set(() -> {
        largeInFlight.addAndGet(-large);
        inFlight.decrementAndGet();
        limits.sent(bytes);
        over.run();
      });
      try {
        link.send(request, this, extraMillis);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        fail(e);
      } catch (RemotingException | RuntimeException e) {
        fail(e);
      }
    }

    private void over() {
      whenOver.getAndSet(() -> {}).run();
    }

    @Override
    public void complete(Object result, Throwable failure) {
      over();
      callback.complete(result, failure);
      link.replied();
    }

    @Override
    public Executor executor() {
      return callback.executor();
    }

    /** Fails on JRaft's reply thread, because the sending thread may have locked the replicator. */
    @Override
    public void fail(Exception failure) {
      try {
        executor().execute(() -> complete(null, failure));
      } catch (RejectedExecutionException e) {
        // The replica has stopped.
        over();
      }
    }
  }
}
