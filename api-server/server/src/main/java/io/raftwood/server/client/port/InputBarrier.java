package io.raftwood.server.client.port;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.xnio.XnioIoThread;
import org.xnio.XnioWorker;

/** Tells when all I/O threads have read the input that has arrived so far. Thread-safe. */
final class InputBarrier {
  private final XnioIoThread acceptor;
  private final Executor accepted;
  private final Collection<Executor> rounds;

  /** The pass that has not begun, which all callers share; null if there is none. */
  private CompletableFuture<Void> next;

  /** {@code rounds} has the {@link SelectorRound} of each I/O thread of {@code worker}. */
  InputBarrier(XnioWorker worker, Collection<Executor> rounds) throws IOException {
    this.acceptor = acceptThread(worker);
    this.accepted = new SelectorRound(acceptor, acceptor);
    this.rounds = rounds;
  }

  private static XnioIoThread acceptThread(XnioWorker worker) {
    try {
      Method getter = worker.getClass().getDeclaredMethod("getAcceptThread");
      getter.setAccessible(true);
      return (XnioIoThread) getter.invoke(worker);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of XNIO accepts connections elsewhere", e);
    }
  }

  synchronized CompletableFuture<Void> pass() {
    if (next == null) {
      // Input may have arrived on a connection that no I/O thread has yet.
      next =
          CompletableFuture.runAsync(this::begin, acceptor)
              .thenComposeAsync(begun -> allRounds(), accepted);
    }
    return next;
  }

  private synchronized void begin() {
    next = null;
  }

  private CompletableFuture<Void> allRounds() {
    return CompletableFuture.allOf(
        rounds.stream()
            .map(round -> CompletableFuture.runAsync(() -> {}, round))
            .toArray(CompletableFuture[]::new));
  }
}
