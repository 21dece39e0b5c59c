package io.raftwood.redis.store;

import io.raftwood.kv.KvGroups;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RequestOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes the changes of libraries whose node or groups have failed halfway. The leader of the
 * first group spreads each version once. Thread-safe.
 */
public final class LibraryRepair {
  private static final Logger LOG = LoggerFactory.getLogger(LibraryRepair.class);
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final LibrarySpread spread;
  private final KvGroups groups;
  private final Predicate<String> leads;

  private final Executor executor;
  private final AtomicBoolean running = new AtomicBoolean();
  private volatile Deadline next = Deadline.after(Duration.ZERO);
  private volatile Optional<Spread> last = Optional.empty();

  /** All groups of a slot epoch have had this version. */
  private record Spread(long version, int slotEpoch) {}

  /** {@code leads} tells whether this node leads a group. */
  public LibraryRepair(
      GroupClient client, KvGroups groups, Predicate<String> leads, Executor executor) {

    this.spread = new LibrarySpread(client, groups);
    this.groups = groups;
    this.leads = leads;

    this.executor = executor;
  }

  /** Called periodically; does not block. */
  public void tick() {
    int slotEpoch = groups.slotEpoch();
    List<KvGroups.Group> all = groups.groups();
    if (all.size() < 2
        || !leads.test(all.get(0).name())
        || !next.passed()
        || !running.compareAndSet(false, true)) {
      return;
    }
    RequestOptions options =
        new RequestOptions(
            ReadConsistency.LEASE, false, Deadline.after(TIMEOUT), Optional.empty(), executor);
    var unused =
        CompletableFuture.completedFuture(all.get(0))
            .thenComposeAsync(first -> spread.version(first, options), executor)
            .thenCompose(version -> spreadOnce(new Spread(version, slotEpoch), options.deadline()))
            .whenComplete((done, failure) -> {
              if (failure != null) {
                LOG.debug("not all groups have the libraries yet: {}", failure.getMessage());
              }
              next = Deadline.after(PAUSE);
              running.set(false);
            });
  }

  private CompletableFuture<Void> spreadOnce(Spread wanted, Deadline deadline) {
    return last.equals(Optional.of(wanted))
        ? CompletableFuture.completedFuture(null)
        : spread.run(deadline, executor).thenRun(() -> last = Optional.of(wanted));
  }
}
