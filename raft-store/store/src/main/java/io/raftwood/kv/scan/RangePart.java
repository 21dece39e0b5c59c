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
 * One group's part of a range scan. Not for concurrent use: the caller accesses it again only after
 * the reply has arrived.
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

  RangePart(String group, ClusterRangeScan.Request request) {
    this.group = group;
    this.request = request;
    this.rest = request.names();
    this.kind = request.table().isEmpty() ? RecordKind.KEY : RecordKind.HASH_FIELD;
  }

  /** Requests the next {@code limit} records. */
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
        .thenCompose(reply -> {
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
      boolean listed = hasNext() && records.getLast().name().equals(last);
      rest = listed ? request.behind(last).names() : rest.behind(last, request.reverse());
    }
    appliedIndex = reply.appliedIndex();
    stale |= reply.stale();
  }

  /** Whether the buffer is empty and the group may have more. */
  boolean isDry() {
    return !hasNext() && followed;
  }

  boolean hasNext() {
    return at < records.size();
  }

  Bytes nextName() {
    return records.get(at).name();
  }

  /** Whether the group has returned all its records up to {@code name}. */
  boolean hasPassed(Bytes name) {
    return !request.isBefore(last, name);
  }

  ClusterRangeScan.Named next() {
    return new ClusterRangeScan.Named(kind, records.get(at++));
  }

  /** The applied index of the last reply. */
  long appliedIndex() {
    return appliedIndex;
  }

  /** Whether any reply was stale. */
  boolean isStale() {
    return stale;
  }
}
