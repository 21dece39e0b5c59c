package io.raftwood.raft.apply;

import io.raftwood.raft.Family;
import io.raftwood.raft.machine.Machine;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A group's state machines by family. Immutable. */
final class MachineTable {
  private final Machine[] byFamily = new Machine[256];
  private final List<Machine> all;

  MachineTable(List<Machine> machines) {
    for (Machine machine : machines) {
      int family = machine.family();
      if (family <= Family.KERNEL.id() || family >= Family.IF_CACHED.id()) {
        throw new IllegalArgumentException("family " + family + " is not within 1..251");
      }
      if (byFamily[family] != null) {
        throw new IllegalArgumentException("two machines of family " + family);
      }
      byFamily[family] = machine;
    }
    all = Stream.of(byFamily).filter(Objects::nonNull).toList();
  }

  Stream<Machine> all() {
    return all.stream();
  }

  Optional<Machine> find(int family) {
    boolean possible = family >= 0 && family < byFamily.length;
    return possible ? Optional.ofNullable(byFamily[family]) : Optional.empty();
  }
}
