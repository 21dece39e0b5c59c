package io.raftwood.cli.transfer.follow.changes;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.slot.DatabaseKey;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/**
 * Applies the log to the cluster in rounds, each with one batch for each group. Methods throw
 * {@link CommandFailedException}. Not thread-safe.
 *
 * @param libraries takes the {@code FUNCTION} commands of a change, and its end. They need no order
 *     with the writes: the source sends what a function has done, not its call
 */
public record ChangeApplier(
    ClusterCalls cluster,
    FollowScope scope,
    GroupCheckpoints checkpoints,
    ObjLongConsumer<List<List<Bytes>>> libraries) {
  /** Short enough that other writers of a group hardly wait. */
  private static final int ROUND_BYTES = 256 << 10;

  /** Applies some of the changes after {@code start}; returns the position that all groups have. */
  public StreamPosition round(ChangeLog log, StreamPosition start) throws IOException {
    ChangeReader reader = new ChangeReader(log.from(start.offset()), start, scope);
    Map<Integer, List<SourceChange>> batches = new TreeMap<>();
    StreamPosition reached = start;
    while (reached.offset() - start.offset() < ROUND_BYTES) {
      SourceChange change;
      try {
        change = reader.next();
        add(change, batches);
      } catch (EOFException e) {
        break;
      } catch (CommandFailedException e) {
        batches.forEach(checkpoints::commit);
        throw e;
      }
      if (!change.functions().isEmpty()) {
        libraries.accept(change.functions(), change.end());
      }
      reached = reader.position();
      if (!change.flushed().isEmpty()) {
        batches.forEach(checkpoints::commit);
        flush(change);
        return reached;
      }
    }
    batches.forEach(checkpoints::commit);
    return reached;
  }

  private void add(SourceChange change, Map<Integer, List<SourceChange>> batches) {
    Map<Integer, List<SourceChange.Write>> parts = new TreeMap<>();
    Set<Integer> written = new HashSet<>();
    for (SourceChange.Write write : change.writes()) {
      List<Integer> groups = write.keys().stream().map(checkpoints::groupOf).distinct().toList();
      if (groups.stream().allMatch(group -> checkpoints.offset(group) >= change.end())) {
        continue;
      }
      if (groups.size() > 1) {
        throw SourceChange.refusal(
            SourceChange.nameOf(write.arguments()), "", "its keys are in several data groups");
      }
      parts.computeIfAbsent(groups.get(0), group -> new ArrayList<>()).add(write);
      // Redis puts the deletion of any expired key that a command meets into its transaction.
      if (!write.isDeletion()) {
        written.addAll(groups);
      }
    }
    if (written.size() > 1 && !scope.crossGroupWrites()) {
      throw SourceChange.refusal(
          change.name(),
          "",
          "its keys are in several data groups; --cross-group-writes divides it");
    }
    parts.forEach((group, writes) ->
        batches
            .computeIfAbsent(group, unused -> new ArrayList<>())
            .add(new SourceChange(change.end(), change.name(), writes)));
  }

  /** No checkpoint passes a flush before all keys are gone, so an interrupted one is repeated. */
  private void flush(SourceChange flush) {
    List<Integer> behind =
        checkpoints.groups().stream()
            .filter(group -> checkpoints.offset(group) < flush.end())
            .toList();
    if (behind.size() == checkpoints.groups().size()) {
      for (int database : flush.flushed()) {
        cluster.scan(database, scope.pattern(), names -> delete(database, names, flush.name()));
      }
    }
    behind.forEach(group -> checkpoints.commit(group, List.of(flush)));
  }

  private void delete(int database, List<Bytes> names, String cause) {
    Map<Integer, List<SourceChange>> batches = new TreeMap<>();
    for (Bytes name : GroupCheckpoints.others(names)) {
      int group = checkpoints.groupOf(new DatabaseKey(database, name));
      batches
          .computeIfAbsent(group, unused -> new ArrayList<>())
          .add(
              new SourceChange(
                  checkpoints.offset(group),
                  cause,
                  List.of(SourceChange.Write.deleting(database, name))));
    }
    batches.forEach(checkpoints::commit);
  }
}
