package io.raftwood.cli.transfer.hustdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.transfer.hustdb.Entry.Copy;
import io.raftwood.kv.RecordId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartitionsTest {
  @Test
  void eachRecordComesOnceWithItsEntriesInOrderHoweverSmallTheMemory(@TempDir Path directory) {
    Map<RecordId, List<Entry>> added = new HashMap<>();
    Map<RecordId, List<Entry>> drained = new HashMap<>();
    try (Partitions partitions = new Partitions(directory.resolve("parts"), 1000, 0)) {
      for (int i = 0; i < 3000; i++) {
        Bytes name = Bytes.utf8("n" + i % 500);
        RecordId id = i % 3 == 0 ? RecordId.key(name) : RecordId.field(Bytes.utf8("t"), name);
        Entry entry = new Copy(id, i % 7, i, i % 2 == 0, Bytes.wrap(new byte[i == 5 ? 5000 : 10]));
        added.computeIfAbsent(id, _ -> new ArrayList<>()).add(entry);
        partitions.add(entry);
      }
      partitions.drain(
          entries -> assertThat(drained.put(entries.getFirst().id(), entries)).isNull());
    }
    assertThat(drained).isEqualTo(added);
    assertThat(directory).isEmptyDirectory();
  }
}
