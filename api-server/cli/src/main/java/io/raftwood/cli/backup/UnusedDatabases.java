package io.raftwood.cli.backup;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.tree.structure.DatabaseTreeItem;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the databases that have no data in a verified backup. */
final class UnusedDatabases {
  private UnusedDatabases() {}

  /** Their numbers, with commas between them. Reads the whole file. */
  static String in(BackupReader reader, Manifest manifest) throws IOException {
    Set<Integer> unused =
        IntStream.range(1, KvLimits.DATABASES)
            .boxed()
            .collect(Collectors.toCollection(TreeSet::new));
    for (Manifest.Part part : manifest.parts()) {
      reader.read(
          part,
          (payload, items) ->
              ArchivePage.decodeItems(payload)
                  .forEach(item -> unused.remove(database(part, item))));
    }
    return unused.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  private static int database(Manifest.Part part, Bytes item) {
    if (part.hasRecords()) {
      return DatabaseItem.decode(item).database();
    }
    return !part.hasLibraries() && DatabaseTreeItem.isTree(item)
        ? DatabaseTreeItem.decode(item).database()
        : 0;
  }
}
