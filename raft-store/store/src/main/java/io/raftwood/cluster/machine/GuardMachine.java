package io.raftwood.cluster.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cluster.growth.SplitGuard;
import io.raftwood.level.Feature;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MetaMachine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.CutCounts;
import io.raftwood.slot.CutCounts.Kind;
import io.raftwood.storage.ClusterRow;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Stores the {@link SplitGuard} in the meta group, with a row for each kind of request. */
public final class GuardMachine extends MetaMachine<GuardMachine.Update> {

  /** The most kinds in one {@link #report}, which then has at most about 200 KiB. */
  public static final int REPORT_KINDS_MAX = 16;

  /** The only query; {@link #REPLY} reads its reply. */
  public static final Query QUERY = new Query(Family.SPLIT_GUARD.id(), Bytes.of(1));

  public static final Layout<SplitGuard> REPLY =
      Layout.inFormat(
          1,
          f ->
              new SplitGuard(
                  f.list(SplitGuard::counts, CutCounts.LAYOUT),
                  Duration.ofMillis(f.counter(guard -> guard.observed().toMillis())),
                  Optional.empty()));

  private static final Bytes START_KEY = ClusterRow.SPLIT_GUARD.key().concat(Bytes.of(0));
  private static final Bytes COUNTS_PREFIX = ClusterRow.SPLIT_GUARD.key().concat(Bytes.of(1));
  private static final Layout<Long> START = Layout.inFormat(1, f -> f.u64(millis -> millis));
  private static final Layout<CutCounts> COUNTS = Layout.inFormat(1, CutCounts.LAYOUT);
  private static final Layout<Update> UPDATE =
      Layout.inFormat(
          1,
          f ->
              new Update(
                  f.u16(Update::cleared),
                  f.list(Update::seen, CutCounts.LAYOUT, REPORT_KINDS_MAX)));

  record Update(int cleared, List<CutCounts> seen) {}

  public GuardMachine() {
    super(Family.SPLIT_GUARD, UPDATE);
  }

  /** The command that adds what a node has counted. */
  public static Command report(List<CutCounts> seen) {
    return Command.of(Family.SPLIT_GUARD.id(), UPDATE.encode(new Update(0, seen)));
  }

  /** The command that forgets the requests which used one of {@code databases}, a bit for each. */
  public static Command clear(int databases) {
    return Command.of(Family.SPLIT_GUARD.id(), UPDATE.encode(new Update(databases, List.of())));
  }

  @Override
  public void raised(ApplyContext context, int before) {
    if (!Feature.SPLIT_GUARD.isEnabledAt(before)
        && Feature.SPLIT_GUARD.isEnabledAt(context.level())) {
      context.batch().put(START_KEY, START.encode(context.clockMillis()));
    }
  }

  @Override
  protected Bytes applyDecoded(ApplyContext context, Update update) {
    StorageBatch batch = context.batch();
    long now = context.clockMillis();
    if (update.cleared() != 0) {
      batch.put(START_KEY, START.encode(now));
    }
    Set<Kind> known = purge(context, update.cleared());
    for (CutCounts seen : update.seen()) {
      Kind kind = seen.kind().among(known);
      known.add(kind);
      CutCounts before =
          batch.get(key(kind)).map(row -> recent(row, now)).orElse(new CutCounts(kind, List.of()));
      batch.put(key(kind), COUNTS.encode(before.plus(seen, TimeUnit.MILLISECONDS.toHours(now))));
    }
    return Bytes.EMPTY;
  }

  /** Deletes the kinds that have expired or use a {@code cleared} database; returns the others. */
  private static Set<Kind> purge(ApplyContext context, int cleared) {
    Set<Kind> kept = new LinkedHashSet<>();
    for (CutCounts counts : stored(context.batch(), context.clockMillis())) {
      if (counts.runs().isEmpty() || (counts.kind().databases() & cleared) != 0) {
        context.batch().delete(key(counts.kind()));
      } else {
        kept.add(counts.kind());
      }
    }
    return kept;
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    if (!query.equals(QUERY.payload())) {
      throw new MalformedBytesException("the split guard has no such query");
    }
    long now = context.clock().nowMillis();
    long start = context.view().get(START_KEY).map(START::decode).orElse(now);
    return REPLY.encode(
        new SplitGuard(
            stored(context.view(), now), Duration.ofMillis(now - start), Optional.empty()));
  }

  private static List<CutCounts> stored(StorageView view, long nowMillis) {
    List<CutCounts> all = new ArrayList<>();
    try (StorageCursor rows = view.scan(KeyRange.prefix(COUNTS_PREFIX))) {
      while (rows.next()) {
        all.add(recent(rows.value(), nowMillis));
      }
    }
    return all;
  }

  private static CutCounts recent(Bytes row, long nowMillis) {
    return COUNTS
        .decode(row)
        .since(Duration.ofMillis(nowMillis).minus(SplitGuard.WINDOW).toHours());
  }

  private static Bytes key(Kind kind) {
    return COUNTS_PREFIX.concat(Kind.LAYOUT.encode(kind));
  }
}
