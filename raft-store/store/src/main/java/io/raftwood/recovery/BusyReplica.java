package io.raftwood.recovery;

import io.raftwood.raft.GroupControl;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Retries recovery steps that conflict with a replica's own work. A sole voter elects itself when
 * it starts, and accepts no new configuration until it has replayed its log. A long log or a full
 * disk makes it take a snapshot.
 */
public final class BusyReplica {
  private static final long PAUSE_MILLIS = 50;

  private BusyReplica() {}

  /**
   * Runs {@code step}, and retries it while the replica is busy. Blocks without a time limit: the
   * work is local and grows with the group.
   *
   * @throws RecoveryRefusedException when the step fails for another reason
   */
  public static void whenFree(Supplier<CompletableFuture<Void>> step) {
    try {
      while (!attempt(step)) {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RecoveryRefusedException("interrupted");
    }
  }

  private static boolean attempt(Supplier<CompletableFuture<Void>> step) {
    try {
      step.get().join();
      return true;
    } catch (CompletionException e) {
      String reason = String.valueOf(e.getCause().getMessage());
      if (reason.contains(GroupControl.BUSY)) {
        return false;
      }
      throw new RecoveryRefusedException(reason);
    }
  }
}
