package io.raftwood.kv.scan;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordKind;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Counts the records of a range over the whole cluster, group after group, each with the options'
 * consistency. Nothing blocks. What the answer says of its freshness is as in {@link ClusterScan}.
 */
public final class ClusterCount {
  /** Nobody is asked any more once so many are counted: the rest is for another request. */
  private static final long ENOUGH = 1_000_000;

  private final KvGroups groups;
  private final Bytes table;
  private final NameRange all;
  private final RequestOptions options;
  private final Freshness answers = new Freshness();
  private final Iterator<KvGroups.Group> rest;
  private KvGroups.Group group;
  private NameRange names;
  private RecordKind kind;
  private Optional<ScanCursor> next;
  private long count;

  private ClusterCount(
      KvGroups groups, Bytes table, NameRange all, ScanCursor from, RequestOptions options) {
    this.groups = groups;
    this.table = table;
    this.all = all;
    this.kind = table.isEmpty() ? RecordKind.KEY : RecordKind.HASH_FIELD;
    this.options = options;
    this.rest = groups.groups().stream().filter(g -> g.slots().to() > from.slot()).iterator();
    this.names = from.place().isEmpty() ? all : all.behind(from.place(), false);
  }

  /**
   * What was counted.
   *
   * @param count in this part
   * @param next where to go on; empty = nothing follows
   */
  public record Part(long count, Optional<ScanCursor> next) {}

  /**
   * Counts; fails as {@link KvGroups#query}.
   *
   * @param table of whatever kind; empty = keys
   * @param from where an earlier count stopped; empty = the beginning
   */
  public static CompletableFuture<Replicated<Part>> count(
      KvGroups groups,
      Bytes table,
      NameRange names,
      Optional<ScanCursor> from,
      RequestOptions options) {
    ClusterCount walk =
        new ClusterCount(groups, table, names, from.orElse(ScanCursor.START), options);
    if (!walk.rest.hasNext()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException("this node does not know the cluster map yet"));
    }
    walk.group = walk.rest.next();
    return StepLoop.run(walk::step)
        .thenApply(done -> walk.answers.together(new Part(walk.count, walk.next)));
  }

  private CompletableFuture<Boolean> step() {
    KvQuery part = new KvQuery.CountRange(kind, table, names);
    return answers
        .of(group.name(), options, () -> groups.query(group.name(), part, options))
        .thenApply(this::take);
  }

  /** Takes one answer; whether to ask on. */
  private boolean take(KvResult answer) {
    if (answer instanceof KvResult.WrongKind) {
      kind = kind.otherOfTables();
      return true;
    }
    KvResult.RangeCount counted = (KvResult.RangeCount) answer;
    count += counted.count();
    if (counted.last().isEmpty() && !rest.hasNext()) {
      next = Optional.empty();
      return false;
    }
    if (counted.last().isEmpty()) {
      group = rest.next();
    }
    Bytes place = counted.last().orElse(Bytes.EMPTY);
    names = place.isEmpty() ? all : all.behind(place, false);
    next = Optional.of(new ScanCursor(group.slots().from(), place));
    return count < ENOUGH;
  }
}
