package io.raftwood.it.former;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.PendingChanges;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.raft.apply.Containment;
import io.raftwood.raft.apply.EntryApplier;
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

/** Applies a log, and describes each outcome. It uses only classes that release 1.0.0 has too. */
final class Replay {
  private static final int ENTRIES_PER_DIGEST = 500;

  private final OverlayBatch rows = new OverlayBatch(new InMemoryTablet("empty"));
  private final PendingChanges reported = new PendingChanges();
  private final Charges charges = new Charges();
  private final EntryApplier applier =
      new EntryApplier(
          List.of(new KvMachine(), charges.observe(new RedisMachine())),
          reported,
          Containment.NONE);

  private Replay() {}

  /**
   * Reads a file with an entry in Base64 on each line, and writes the outcomes to another. Prints
   * which build does that.
   */
  public static void main(String[] files) throws IOException {
    System.out.println(EntryApplier.class.getProtectionDomain().getCodeSource().getLocation());
    Files.write(Path.of(files[1]), outcomes(Files.readAllLines(Path.of(files[0]))));
  }

  /** For each entry its result, events and charges, and now and then a checksum of all rows. */
  static List<String> outcomes(List<String> entries) {
    Replay replay = new Replay();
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
