package io.raftwood.kv.scan;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.Ranged;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordKind;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * What one group has of a range. Used by one thread after the other: whoever has asked looks at it
 * again when the answer is there.
 */
final class RangePart {
  private final String group;
  private final ClusterRangeScan.Request request;
  private RecordKind kind;
  private NameRange rest;
  private List<Ranged> records = List.of();
  private int at;
  private Bytes last = Bytes.EMPTY;
  private boolean followed = true;
  private long appliedIndex;
  private boolean stale;

  /** The part of {@code group}, which has not been asked yet. */
  RangePart(String group, ClusterRangeScan.Request request) {
    this.group = group;
    this.request = request;
    this.rest = request.names();
    this.kind = request.table().isEmpty() ? RecordKind.KEY : RecordKind.HASH_FIELD;
  }

  /** Asks for {@code limit} records behind those that it has told. */
  CompletableFuture<Void> ask(KvGroups groups, int limit, RequestOptions options) {
    KvQuery query =
        new KvQuery.Range(
            kind,
            request.table(),
            rest,
            request.reverse(),
            limit,
            request.withValues(),
            request.folders());
    return groups
        .query(group, query, options)
        .thenCompose(
            reply -> {
              if (reply.value() instanceof KvResult.WrongKind) {
                kind = kind.otherOfTables();
                return ask(groups, limit, options);
              }
              take(reply);
              return CompletableFuture.completedFuture(null);
            });
  }

  private void take(Replicated<KvResult> reply) {
    KvResult.Range page = (KvResult.Range) reply.value();
    records = page.records();
    at = 0;
    followed = page.last().isPresent();
    if (followed) {
      last = page.last().get();
      // A page can end at a row that a split has left behind, which stands for no folder.
      boolean listed = hasNext() && records.get(records.size() - 1).name().equals(last);
      rest = listed ? request.behind(last).names() : rest.behind(last, request.reverse());
    }
    appliedIndex = reply.appliedIndex();
    stale |= reply.stale();
  }

  /** Whether it must be asked for its next record. */
  boolean isDry() {
    return !hasNext() && followed;
  }

  /** Whether its next record is here. */
  boolean hasNext() {
    return at < records.size();
  }

  /** The name of its next record. */
  Bytes nextName() {
    return records.get(at).name();
  }

  /** Whether it has told all that it has up to {@code name}. */
  boolean hasPassed(Bytes name) {
    return !request.isBefore(last, name);
  }

  /** Takes its next record. */
  ClusterRangeScan.Named next() {
    return new ClusterRangeScan.Named(kind, records.get(at++));
  }

  /** The log index up to which its last answer goes. */
  long appliedIndex() {
    return appliedIndex;
  }

  /** Whether an answer was older than asked for. */
  boolean isStale() {
    return stale;
  }
}
