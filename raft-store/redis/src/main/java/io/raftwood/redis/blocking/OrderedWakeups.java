package io.raftwood.redis.blocking;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Wakes calls so that they send their takes in order. They may be on different threads, so each is
 * woken once the last has sent its take. Confined to {@link WaitTasks}.
 */
final class OrderedWakeups {
  /** The woken calls that have not sent their takes. */
  private final Set<CompletableFuture<Void>> taking = ConcurrentHashMap.newKeySet();

  private List<CompletableFuture<Void>> takingAtLastTick = List.of();
  private CompletableFuture<Void> allSent = CompletableFuture.completedFuture(null);

  void wake(NodeWaits.Listener call) {
    allSent = allSent.thenCompose(sent -> wakeNow(call)).exceptionally(stopping -> null);
  }

  @SuppressWarnings("UndefinedEquals") // A future is found by its identity.
  private CompletableFuture<Void> wakeNow(NodeWaits.Listener call) {
    CompletableFuture<Void> sent = new CompletableFuture<>();
    if (!call.woken(() -> sent.complete(null))) {
      return CompletableFuture.completedFuture(null);
    }
    taking.add(sent);
    return sent.thenRun(() -> taking.remove(sent));
  }

  /** Runs {@code task}, on any thread, once the calls so far have sent their takes. */
  void afterwards(Runnable task) {
    var unused = allSent.thenRun(task);
  }

  /** The next calls do not wait for those so far. */
  void restart() {
    allSent = CompletableFuture.completedFuture(null);
  }

  /** A call whose thread hangs holds up the others for two ticks at most. */
  void tick() {
    takingAtLastTick.forEach(sent -> sent.complete(null));
    takingAtLastTick = List.copyOf(taking);
  }
}
