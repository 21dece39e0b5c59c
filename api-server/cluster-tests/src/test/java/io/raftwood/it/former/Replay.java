package io.raftwood.it.former;

import io.raftwood.backup.RestoreMachine;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.PendingChanges;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.machine.EvictionMachine;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.kv.machine.MeasurementMachine;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.apply.Containment;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.machine.Machine;
import io.raftwood.redis.machine.FlushMachine;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.redis.machine.script.LibraryArchive;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageCursor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * Applies a log, and describes each outcome. It uses only classes that the release of its level has
 * too.
 */
final class Replay {
  private static final int ENTRIES_PER_CHECKSUM = 250;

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
      machines.add(
          charges.observe(
              new RestoreMachine(
                  level >= FeatureLevel.RELEASE_1_3
                      ? List.of(new RecordArchive(), new LibraryArchive())
                      : List.of(new RecordArchive()))));
    }
    if (level >= FeatureLevel.RELEASE_1_3) {
      machines.add(charges.observe(new MeasurementMachine()));
    }
    applier = new EntryApplier(machines, reported, Containment.NONE);
  }

  /**
   * What an entry has led to.
   *
   * @param result with the length of its changes and events
   * @param rows a checksum of all rows, which only some outcomes have
   */
  record Outcome(String result, String charges, String rows) {
    /** A word for each component. */
    String digest() {
      return "%08x %08x %s".formatted(result.hashCode(), charges.hashCode(), rows);
    }
  }

  /** Applies each entry when its outcome is asked for. */
  static Iterator<Outcome> outcomes(int level, List<Bytes> entries) {
    Replay replay = new Replay(level);
    return IntStream.rangeClosed(1, entries.size())
        .mapToObj(index -> replay.outcome(entries, index))
        .iterator();
  }

  private Outcome outcome(List<Bytes> entries, int index) {
    String result = apply(index, entries.get(index - 1));
    boolean withRows = index % ENTRIES_PER_CHECKSUM == 0 || index == entries.size();
    return new Outcome(result, charges.drain(), withRows ? "" + checksum() : "-");
  }

  private String apply(long index, Bytes entry) {
    Bytes result =
        applier.apply(rows, index, 1, entry).results().stream().reduce(Bytes::concat).orElseThrow();
    long changes = reported.mark();
    reported.clear();
    return "%s %d, changes %d"
        .formatted(shown(result), Arrays.hashCode(result.unsafeArray()), changes);
  }

  /** The printable characters at the start. */
  static String shown(Bytes bytes) {
    int length = Math.min(bytes.length(), 300);
    return new String(bytes.unsafeArray(), 0, length, StandardCharsets.ISO_8859_1)
        .replaceAll("[^ -~]+", " ");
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
