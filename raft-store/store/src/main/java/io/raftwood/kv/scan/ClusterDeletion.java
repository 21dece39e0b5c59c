package io.raftwood.kv.scan;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.NameRange;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjLongConsumer;

/**
 * Deletes a range of names in all groups, in rounds of one short command for each, by the rules of
 * {@link DeletionSteps}. Its position is a name, before which no group has anything left, so it
 * stays valid across splits. Nothing blocks.
 */
public final class ClusterDeletion {
  /** The groups share the records of a round, but smaller commands would be mostly overhead. */
  private static final int SHARE_MIN = 64;

  private final KvGroups groups;
  private final Bytes table;
  private final NameRange names;
  private final ObjLongConsumer<String> removals;
  private final DeletionSteps rules;
  private List<Part> parts = List.of();
  private Optional<Bytes> position;
  private long deleted;

  /**
   * What a request has done.
   *
   * @param next the name, inclusive, at which to resume; empty = the range is deleted
   */
  public record Progress(long deleted, Optional<Bytes> next) {}

  private ClusterDeletion(
      KvGroups groups,
      Bytes table,
      NameRange names,
      ObjLongConsumer<String> removals,
      Deadline deadline) {
    this.groups = groups;
    this.table = table;
    this.names = names;
    this.removals = removals;
    this.rules = new DeletionSteps(deadline);
    this.position = Optional.of(names.from());
  }

  /**
   * Deletes. It fails only if it has deleted nothing, or does not know how much.
   *
   * @param table of whatever kind; empty = keys
   * @param removals is told the group and the log index of each command that has deleted records
   * @param options their idempotency key, if any, is a {@link ClientKey}
   */
  public static CompletableFuture<Progress> run(
      KvGroups groups,
      Bytes table,
      NameRange names,
      ObjLongConsumer<String> removals,
      RequestOptions options) {
    ClusterDeletion deletion =
        new ClusterDeletion(groups, table, names, removals, options.deadline());
    CompletableFuture<Void> run = groups.replanning(options, deletion::plan);
    return DeletionSteps.keepingProgress(run, () -> deletion.deleted)
        .thenApply(_ -> new Progress(deletion.deleted, deletion.position));
  }

  private CompletableFuture<Void> plan(RequestOptions options) {
    parts = Shard.of(groups, table).stream().map(shard -> partOf(shard.group())).toList();
    return parts.isEmpty()
        ? CompletableFuture.failedFuture(
            new GroupUnavailableException("this node does not know the cluster map yet"))
        : StepLoop.run(() -> round(options));
  }

  /** A group that has not split goes on: steps that it repeated would be counted again. */
  private Part partOf(KvGroups.Group group) {
    String shape = group.name() + " " + group.slots().from() + " " + group.slots().to();
    return parts.stream()
        .filter(part -> part.shape.equals(shape))
        .findAny()
        .orElseGet(() -> new Part(group.name(), shape, position.orElseThrow()));
  }

  /** Returns whether another round follows. */
  private CompletableFuture<Boolean> round(RequestOptions options) {
    int share = Math.max(SHARE_MIN, KvLimits.PAGE_RECORDS_MAX / parts.size());
    List<CompletableFuture<Void>> steps =
        parts.stream()
            .filter(part -> part.next.isPresent())
            .map(part -> part.step(share, options))
            .toList();
    return CompletableFuture.allOf(steps.toArray(CompletableFuture<?>[]::new))
        .handle((_, _) -> {
          parts.forEach(part -> deleted += part.drainCount());
          position =
              parts.stream().flatMap(part -> part.next.stream()).min(Comparator.naturalOrder());
          // No other failure may hide an unknown outcome.
          steps.stream()
              .filter(CompletableFuture::isCompletedExceptionally)
              .filter(step -> !DeletionSteps.isRefusal(step.exceptionNow()))
              .forEach(CompletableFuture::join);
          steps.forEach(CompletableFuture::join);
          boolean replays = parts.stream().anyMatch(part -> part.replayed && part.next.isPresent());
          return position.isPresent() && rules.hasTime(replays);
        });
  }

  /** One group's part. Only its own step changes it, so groups may reply on different threads. */
  private final class Part {
    private final String group;

    /** The group with its slots: a step from one side of a split is none on the other. */
    private final String shape;

    private Optional<Bytes> next;
    private int steps;
    private int count;
    private boolean replayed;

    Part(String group, String shape, Bytes from) {
      this.group = group;
      this.shape = shape;
      this.next = Optional.of(from);
    }

    CompletableFuture<Void> step(int limit, RequestOptions options) {
      Bytes from = next.orElseThrow();
      KvCommand command =
          new KvCommand.DeleteRange(table, new NameRange(from, names.to()), limit, false);
      Bytes step = Bytes.utf8(shape + " " + steps + " ").concat(from);
      return groups
          .execute(group, command, DeletionSteps.keyed(options, step))
          .thenAccept(done -> {
            // Else it was crowded, and the next round repeats it.
            if (done.value() instanceof KvResult.Removed removed) {
              steps++;
              replayed = removed.index() < done.appliedIndex();
              count = removed.count();
              next = removed.next().map(name -> name.compareTo(from) > 0 ? name : from);
              if (count > 0) {
                removals.accept(group, removed.index());
              }
            }
          });
    }

    int drainCount() {
      int drained = count;
      count = 0;
      return drained;
    }
  }
}
