package io.raftwood.it.former;

import io.raftwood.backup.RestoreMachine;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.PendingChanges;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.machine.EvictionMachine;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.apply.Containment;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.machine.Machine;
import io.raftwood.redis.machine.FlushMachine;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageCursor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Applies a log, and describes each outcome. It uses only classes that the release of its level has
 * too.
 */
final class Replay {
  private static final int ENTRIES_PER_DIGEST = 500;

  private final OverlayBatch rows = new OverlayBatch(new InMemoryTablet("empty"));
  private final PendingChanges reported = new PendingChanges();
  private final Charges charges = new Charges();
  private final EntryApplier applier;

  private Replay(int level) {
    List<Machine> machines = new ArrayList<>();
    machines.add(new KvMachine());
    machines.add(charges.observe(new RedisMachine()));
    if (level >= FeatureLevel.RELEASE_1_2) {
      machines.add(charges.observe(new FlushMachine()));
      machines.add(charges.observe(new EvictionMachine()));
      machines.add(charges.observe(new RestoreMachine(List.of(new RecordArchive()))));
    }
    applier = new EntryApplier(machines, reported, Containment.NONE);
  }

  /**
   * Takes the level, a file with an entry in Base64 on each line, and a file for the outcomes.
   * Prints which build applies them.
   */
  public static void main(String[] arguments) throws IOException {
    System.out.println(EntryApplier.class.getProtectionDomain().getCodeSource().getLocation());
    List<String> entries = Files.readAllLines(Path.of(arguments[1]));
    Files.write(Path.of(arguments[2]), outcomes(Integer.parseInt(arguments[0]), entries));
  }

  /** For each entry its result, events and charges, and now and then a checksum of all rows. */
  static List<String> outcomes(int level, List<String> entries) {
    Replay replay = new Replay(level);
    List<String> outcomes = new ArrayList<>();
    for (int index = 1; index <= entries.size(); index++) {
      outcomes.add(
          replay.apply(index, Bytes.wrap(Base64.getDecoder().decode(entries.get(index - 1)))));
      if (index % ENTRIES_PER_DIGEST == 0 || index == entries.size()) {
        outcomes.add("rows " + replay.checksum());
      }
    }
    return outcomes;
  }

  private String apply(long index, Bytes entry) {
    Bytes result =
        applier.apply(rows, index, 1, entry).results().stream().reduce(Bytes::concat).orElseThrow();
    long changes = reported.mark();
    reported.clear();
    return "%d: result %s %d, changes %d%s"
        .formatted(index, result, Arrays.hashCode(result.unsafeArray()), changes, charges.drain());
  }

  private long checksum() {
    CRC32C checksum = new CRC32C();
    try (StorageCursor all = rows.scan(new KeyRange(Bytes.EMPTY, Optional.empty()))) {
      while (all.next()) {
        checksum.update(all.key().unsafeArray());
        checksum.update(all.value().unsafeArray());
      }
    }
    return checksum.getValue();
  }
}
