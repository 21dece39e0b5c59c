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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Counts the records of a range over the whole cluster, group after group, each with the options'
 * consistency. Nothing blocks. The result's freshness is as in {@link ClusterScan}.
 *
 * <p>A cursor names a group that the cluster was formed with. All that have split off from that one
 * are counted up to the same name, so the cursor stays valid across splits.
 */
public final class ClusterCount {
  /** A request stops at this count and returns a cursor for the rest. */
  private static final long ENOUGH = 1_000_000;

  private final KvGroups groups;
  private final Bytes table;
  private final NameRange all;
  private final RequestOptions options;
  private final Freshness replies = new Freshness();
  private final Deque<KvGroups.Group> rest;

  /** A group and those that have split off from it. */
  private final List<KvGroups.Group> family = new ArrayList<>();

  /** What some of the family have in {@link #names} up to {@link #last}. */
  private final Map<String, Long> counts = new HashMap<>();

  private NameRange names;
  private Optional<Bytes> last = Optional.empty();
  private int turn;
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
    this.rest = new ArrayDeque<>(groups.groups());
    rest.removeIf(group -> group.slots().to() <= from.slot());
    this.names = from.place().isEmpty() ? all : all.behind(from.place(), false);
  }

  /**
   * A partial count.
   *
   * @param count in this part
   * @param next where to resume; empty = nothing follows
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
    ScanCursor start = from.orElse(ScanCursor.START);
    return groups.replanning(
        options, planned -> new ClusterCount(groups, table, names, start, planned).run());
  }

  private CompletableFuture<Replicated<Part>> run() {
    if (rest.isEmpty()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException("this node does not know the cluster map yet"));
    }
    nextFamily();
    return StepLoop.run(this::step).thenApply(done -> replies.together(new Part(count, next)));
  }

  private void nextFamily() {
    family.clear();
    do {
      family.add(rest.remove());
    } while (!rest.isEmpty() && rest.element().splitOff());
  }

  private CompletableFuture<Boolean> step() {
    String group = family.get(turn % family.size()).name();
    NameRange upToLast = new NameRange(Bytes.EMPTY, last.map(name -> name.concat(Bytes.of(0))));
    KvQuery part = new KvQuery.CountRange(kind, table, names.intersect(upToLast));
    return replies
        .of(group, options, () -> groups.query(group, part, options))
        .thenApply(reply -> take(group, reply));
  }

  /** Processes one reply; returns whether to continue. */
  private boolean take(String group, KvResult reply) {
    if (reply instanceof KvResult.WrongKind) {
      kind = kind.otherOfTables();
      return true;
    }
    KvResult.RangeCount counted = (KvResult.RangeCount) reply;
    if (counted.last().isPresent() && !counted.last().equals(last)) {
      // This group stopped earlier than the others, so they must recount.
      last = counted.last();
      counts.clear();
    }
    counts.put(group, counted.count());
    turn++;
    return counts.size() < family.size() || advance();
  }

  /** Adds what the whole family has counted; returns whether to ask on. */
  private boolean advance() {
    count += counts.values().stream().mapToLong(Long::longValue).sum();
    counts.clear();
    if (last.isEmpty() && rest.isEmpty()) {
      next = Optional.empty();
      return false;
    }
    if (last.isEmpty()) {
      nextFamily();
    }
    names = last.map(name -> all.behind(name, false)).orElse(all);
    next = Optional.of(new ScanCursor(family.get(0).slots().from(), last.orElse(Bytes.EMPTY)));
    last = Optional.empty();
    return count < ENOUGH;
  }
}
