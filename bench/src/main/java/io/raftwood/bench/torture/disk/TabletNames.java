package io.raftwood.bench.torture.disk;

import io.raftwood.bench.torture.check.SlotNames;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Reads a node's tablets directly, because servers hide the rows that they have yet to trim. */
public final class TabletNames {
  private static final int VALUE_BYTES_MAX = 64 << 10;

  private TabletNames() {}

  /**
   * The {@link SlotNames} in the flushed rows of {@code group} below a data directory.
   *
   * @throws IOException also if the running node has replaced a file meanwhile
   */
  public static Set<String> of(Path data, String group) throws IOException {
    Set<String> names = new HashSet<>();
    try (DirectoryStream<Path> tablets =
        Files.newDirectoryStream(data.resolve("tablets"), group + "@*")) {
      for (Path tablet : tablets) {
        read(tablet, names);
      }
    }
    return names;
  }

  private static void read(Path tablet, Set<String> names) throws IOException {
    RocksDB.loadLibrary();
    try (Options options = new Options();
        RocksDB db = RocksDB.openReadOnly(options, tablet.toString());
        RocksIterator rows = db.newIterator()) {
      byte[] value = new byte[VALUE_BYTES_MAX];
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        names.addAll(SlotNames.findIn(rows.key()));
        int length = Math.min(rows.value(value), value.length);
        names.addAll(SlotNames.findIn(Arrays.copyOf(value, length)));
      }
      rows.status();
    } catch (RocksDBException e) {
      throw new IOException("cannot read " + tablet, e);
    }
  }
}
