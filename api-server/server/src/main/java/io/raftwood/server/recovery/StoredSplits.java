package io.raftwood.server.recovery;

import io.raftwood.raft.StoredReplicaState;
import io.raftwood.raft.apply.OwnershipRow;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.jraft.ReplicaDirectory;
import io.raftwood.raft.jraft.Seeds;
import io.raftwood.recovery.RecoveryRefusedException;
import io.raftwood.recovery.SurvivorState;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.DurableFiles;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.TabletStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What splits have left on a survivor's disk; only while no replica runs.
 *
 * @param raft the directory of the replicas' Raft state
 */
record StoredSplits(Path raft, TabletStore tablets, Seeds seeds) {
  /** {@code replicas}, and the seeds of other groups. */
  List<StoredReplicaState> withSeeds(List<StoredReplicaState> replicas) {
    return Stream.concat(
            replicas.stream(),
            seeds.groups().stream()
                .filter(
                    group -> replicas.stream().noneMatch(replica -> replica.group().equals(group)))
                .map(group ->
                    new StoredReplicaState(
                        group, 0, 0, seeds.origin(group).split().founders(), List.of())))
        .toList();
  }

  /** See {@link SurvivorState#slots}. */
  List<SurvivorState.Slots> slots(List<StoredReplicaState> replicas) {
    List<SurvivorState.Slots> slots = new ArrayList<>();
    List<SurvivorState.Slots> coming = new ArrayList<>();
    for (StoredReplicaState replica : replicas) {
      String group = replica.group();
      try (Tablet tablet = tablets.open(group)) {
        slots.add(new SurvivorState.Slots(group, OwnershipRow.read(tablet)));
        directory(group)
            .readRemaining(
                group,
                Position.read(tablet).index(),
                (index, term, entry) ->
                    EntryCodec.kernelCommand(entry)
                        .flatMap(command -> slotsAfter(group, command))
                        .ifPresent(coming::add));
      }
    }
    seeds
        .groups()
        .forEach(group -> slots.add(SurvivorState.Slots.ofChild(seeds.origin(group).split())));
    slots.addAll(coming);
    return slots.stream().allMatch(one -> one.ownership().equals(Ownership.INITIAL))
        ? List.of()
        : slots;
  }

  private static Optional<SurvivorState.Slots> slotsAfter(String group, KernelCommand command) {
    if (command instanceof KernelCommand.AdoptRule adopt) {
      return Optional.of(SurvivorState.Slots.after(group, adopt));
    }
    return command instanceof KernelCommand.Split split
        ? Optional.of(SurvivorState.Slots.ofChild(split))
        : Optional.empty();
  }

  /**
   * Makes sure that {@code group} starts with data: from its replica, or else from its seed. A
   * retired or empty replica gives way to the seed: its votes were cast in the former cluster.
   */
  void requireData(String group) {
    if (directory(group).remains(group).isPresent()) {
      return;
    }
    if (!seeds.has(group)) {
      throw new RecoveryRefusedException(
          "neither a replica nor a seed of " + group + " is here: run the recovery again");
    }
    try {
      DurableFiles.deleteTree(directory(group).path());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ReplicaDirectory directory(String group) {
    return new ReplicaDirectory(raft.resolve(group));
  }
}
