package io.raftwood.kv.scan;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.TableStats;
import io.raftwood.kv.KvStats;
import io.raftwood.kv.RecordKind;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The statistics of the replicas on one node, added up over its groups. Which groups count, how
 * futures complete and fail, and what {@link Replicated#appliedIndex} says: as for {@link
 * PeerListing}. The groups are asked one after another, so the sums of a node that is being written
 * to are of no single moment.
 */
public final class PeerStats {
  /** Most tables of a node that are listed. */
  public static final int TABLES_MAX = 100_000;

  private final NodeReplicas replicas;
  private final Map<Bytes, Map<RecordKind, KvStats>> tables = new TreeMap<>();
  private KvStats keys = KvStats.ZERO;
  private KvStats hashes = KvStats.ZERO;
  private int tableCount;
  private Shard listed;
  private Bytes last = Bytes.EMPTY;
  private boolean groupListed = true;

  private PeerStats(NodeReplicas replicas) {
    this.replicas = replicas;
  }

  /** The sums over all groups: {@link KvResult.Totals}. */
  public static CompletableFuture<Replicated<KvResult>> totals(
      KvGroups groups, String node, RequestOptions options) {
    return NodeReplicas.walk(
        groups, node, Bytes.EMPTY, options, replicas -> new PeerStats(replicas).sumTotals());
  }

  /**
   * One table: {@link KvResult.Tables}, with more than one element if groups know it as different
   * kinds, then by number of the kind; {@link KvResult.Absent} if none knows it.
   */
  public static CompletableFuture<Replicated<KvResult>> table(
      KvGroups groups, String node, Bytes table, RequestOptions options) {
    return NodeReplicas.walk(
        groups, node, table, options, replicas -> new PeerStats(replicas).sumTable(table));
  }

  /**
   * All tables, in byte order of their names, then by number of the kind: {@link KvResult.Tables};
   * {@link KvResult.PageTooLarge} if there are more than {@link #TABLES_MAX}.
   */
  public static CompletableFuture<Replicated<KvResult>> tables(
      KvGroups groups, String node, RequestOptions options) {
    return NodeReplicas.walk(
        groups, node, Bytes.EMPTY, options, replicas -> new PeerStats(replicas).sumTables());
  }

  private CompletableFuture<Replicated<KvResult>> sumTotals() {
    return eachGroup(new KvQuery.CountAll())
        .thenApply(done -> replicas.together(new KvResult.Totals(keys, hashes)));
  }

  private CompletableFuture<Replicated<KvResult>> sumTable(Bytes table) {
    return eachGroup(new KvQuery.CountTable(table))
        .thenApply(done -> replicas.together(tables.isEmpty() ? new KvResult.Absent() : merged()));
  }

  private CompletableFuture<Replicated<KvResult>> sumTables() {
    return StepLoop.run(this::nextTables)
        .thenApply(done ->
            replicas.together(tableCount > TABLES_MAX ? new KvResult.PageTooLarge() : merged()));
  }

  private CompletableFuture<Void> eachGroup(KvQuery query) {
    return StepLoop.run(() ->
        replicas.hasNext()
            ? replicas.ask(replicas.next(), query).thenApply(this::add)
            : CompletableFuture.completedFuture(false));
  }

  private CompletableFuture<Boolean> nextTables() {
    if (groupListed) {
      if (!replicas.hasNext()) {
        return CompletableFuture.completedFuture(false);
      }
      listed = replicas.next();
      last = Bytes.EMPTY;
    }
    KvQuery query = new KvQuery.CountTables(last, KvLimits.PAGE_RECORDS_MAX);
    return replicas.ask(listed, query).thenApply(this::add);
  }

  /** Adds one reply; returns whether to go on. */
  private boolean add(KvResult reply) {
    if (reply instanceof KvResult.Totals) {
      keys = keys.plus(((KvResult.Totals) reply).keys());
      hashes = hashes.plus(((KvResult.Totals) reply).hashes());
    } else if (reply instanceof KvResult.Tables) {
      KvResult.Tables page = (KvResult.Tables) reply;
      page.tables().forEach(this::add);
      groupListed = page.end() || page.tables().isEmpty();
    }
    return tableCount <= TABLES_MAX;
  }

  private void add(TableStats table) {
    last = table.table();
    Map<RecordKind, KvStats> kinds =
        tables.computeIfAbsent(last, name -> new EnumMap<>(RecordKind.class));
    tableCount += kinds.containsKey(table.kind()) ? 0 : 1;
    kinds.merge(table.kind(), table.figures(), KvStats::plus);
  }

  private KvResult.Tables merged() {
    List<TableStats> all = new ArrayList<>(tableCount);
    tables.forEach((name, kinds) ->
        kinds.forEach((kind, figures) -> all.add(new TableStats(kind, name, figures))));
    return new KvResult.Tables(all, true);
  }
}
