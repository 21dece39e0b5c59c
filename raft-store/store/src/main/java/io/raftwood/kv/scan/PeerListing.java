package io.raftwood.kv.scan;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.Listed;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A listing of the records on one node's replicas, group after group: one window of offset and size
 * over all of them. Groups that the node does not host by the cluster map ({@link
 * KvGroups.Group#hosts}) are left out; one that it should host and that does not reply fails the
 * listing, which would else have a gap.
 *
 * <p>Asks group after group, on the threads that complete the queries; nothing blocks. Futures fail
 * as those of {@link KvGroups#queryReplica}. {@link Replicated#appliedIndex} of the reply is that
 * of the replica if one group was asked, else negative.
 */
public final class PeerListing {
  private final NodeReplicas replicas;
  private final Part part;
  private final int size;
  private final List<Listed> records = new ArrayList<>();
  private long offset;
  private long passed;
  private long bytes;
  private boolean known;
  private boolean otherKind;
  private boolean tooLarge;
  private boolean end = true;

  private PeerListing(NodeReplicas replicas, Part part, long offset, int size, boolean known) {
    this.replicas = replicas;
    this.part = part;
    this.offset = offset;
    this.size = size;
    this.known = known;
  }

  /** Builds the query for one group. */
  private interface Part {
    /** Whether the group has to be queried. */
    boolean concerns(Shard shard);

    /** The rest of the window. */
    KvQuery of(Shard shard, long offset, int size);
  }

  /**
   * The records of all kinds on {@code node}, by group, slot, kind, table and name: {@link
   * KvResult.Page} or {@link KvResult.PageTooLarge}. Only groups with slots of the query are asked.
   */
  public static CompletableFuture<Replicated<KvResult>> records(
      KvGroups groups, String node, KvQuery.ListRecords query, RequestOptions options) {
    Part part =
        new Part() {
          @Override
          public boolean concerns(Shard shard) {
            return !query.slots().intersect(shard.slots()).isEmpty();
          }

          @Override
          public KvQuery of(Shard shard, long offset, int size) {
            SlotRange slots = query.slots().intersect(shard.slots());
            return new KvQuery.ListRecords(slots, offset, size, query.withValues());
          }
        };
    return NodeReplicas.walk(
        groups,
        node,
        Bytes.EMPTY,
        options,
        replicas -> new PeerListing(replicas, part, query.offset(), query.size(), true).run());
  }

  /**
   * The records of one table on {@code node}, by slot and name: {@link KvResult.Page} or {@link
   * KvResult.PageTooLarge}; {@link KvResult.Absent} if no group on the node knows the table, {@link
   * KvResult.WrongKind} if some do and none as the kind asked for: kinds are kept per group.
   */
  public static CompletableFuture<Replicated<KvResult>> table(
      KvGroups groups, String node, KvQuery.ListTable query, RequestOptions options) {
    Part part =
        new Part() {
          /** Also a group without any of the slots knows whether there is such a table. */
          @Override
          public boolean concerns(Shard shard) {
            return true;
          }

          @Override
          public KvQuery of(Shard shard, long offset, int size) {
            SlotRange slots = query.slots().intersect(shard.slots());
            return new KvQuery.ListTable(
                query.kind(), query.table(), slots, offset, size, query.withValues());
          }
        };
    return NodeReplicas.walk(
        groups,
        node,
        query.table(),
        options,
        replicas -> new PeerListing(replicas, part, query.offset(), query.size(), false).run());
  }

  private CompletableFuture<Replicated<KvResult>> run() {
    return StepLoop.run(this::step).thenApply(done -> replicas.together(result()));
  }

  private CompletableFuture<Boolean> step() {
    while (replicas.hasNext()) {
      Shard shard = replicas.next();
      if (part.concerns(shard)) {
        return replicas
            .ask(shard, part.of(shard, offset, size - records.size()))
            .thenApply(this::take);
      }
    }
    return CompletableFuture.completedFuture(false);
  }

  /** Processes one group's reply; returns whether to query the next group. */
  private boolean take(KvResult reply) {
    if (reply instanceof KvResult.Page) {
      return take((KvResult.Page) reply);
    }
    otherKind |= reply instanceof KvResult.WrongKind;
    tooLarge |= reply instanceof KvResult.PageTooLarge;
    return !tooLarge;
  }

  private boolean take(KvResult.Page page) {
    known = true;
    end = page.end();
    passed += page.passed();
    offset = Math.max(0, offset - page.passed());
    for (Listed record : page.records()) {
      records.add(record);
      bytes += record.bytes();
    }
    tooLarge = bytes > KvLimits.PAGE_BYTES_MAX && records.size() > 1;
    return end && !tooLarge;
  }

  private KvResult result() {
    if (tooLarge) {
      return new KvResult.PageTooLarge();
    }
    if (known) {
      return new KvResult.Page(List.copyOf(records), end, passed, Optional.empty());
    }
    return otherKind ? new KvResult.WrongKind() : new KvResult.Absent();
  }
}
