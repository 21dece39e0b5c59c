package io.raftwood.kv.machine;

import io.raftwood.kv.KvResult;
import io.raftwood.kv.object.PurgeBudget;
import io.raftwood.kv.row.Databases;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Prefetch;
import io.raftwood.storage.KeyRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Applies one purge: shares its limit among the databases, which take turns so that none starves.
 *
 * @param expired is told the database of each expired key or object that is purged
 */
record GroupPurge(ApplyContext context, IntConsumer expired) {
  /** Scatters revisions (Fibonacci hashing): a steady load adds the same number between purges. */
  private static final long TURN_FACTOR = 0x9e3779b97f4a7c15L;

  KvResult.Purged run(int limit) {
    if (Feature.PACED_PURGES.isEnabledAt(context.level())) {
      return purge(dueInTurn(0), limit);
    }
    List<Integer> due = Feature.DATABASES.isEnabledAt(context.level()) ? dueInTurn(1) : List.of();
    if (due.isEmpty()) {
      return purge(List.of(0), limit);
    }
    KvResult.Purged first = purge(List.of(0), limit / 2);
    KvResult.Purged other = purge(due.subList(0, 1), limit - first.removed());
    return new KvResult.Purged(
        first.removed() + other.removed(), first.more() || other.more() || due.size() > 1);
  }

  /** The databases from {@code lowest} on that have something to purge, in this purge's order. */
  private List<Integer> dueInTurn(int lowest) {
    List<Integer> due = new ArrayList<>(Databases.used(context.batch()));
    due.removeIf(database -> database < lowest || !isDue(database));
    long turn = context.revision() * TURN_FACTOR >>> Integer.SIZE;
    Collections.rotate(due, (int) -(turn % Math.max(1, due.size())));
    return due;
  }

  private boolean isDue(int database) {
    return ExpiryPurger.due(Databases.in(database, context.batch()), context.clockMillis())
        .isPresent();
  }

  private KvResult.Purged purge(List<Integer> databases, int limit) {
    PurgeBudget budget = new PurgeBudget(limit, context.level());
    boolean more = false;
    for (int i = 0; i < databases.size() && !more; i++) {
      int database = databases.get(i);
      more =
          new DatabasePurge(Databases.in(database, context), () -> expired.accept(database))
              .run(budget, due -> readAhead(database, due, budget.rowsLeft()));
    }
    return new KvResult.Purged(limit - budget.rowsLeft(), more);
  }

  private void readAhead(int database, KeyRange due, int limit) {
    Prefetch.eachKey(
            due,
            limit,
            (scratch, key) ->
                new DatabasePurge(scratch, () -> {})
                    .removeExpired(key, new PurgeBudget(limit, scratch.level())))
        .in(scratch -> Databases.in(database, scratch))
        .expectIn(context);
  }
}
