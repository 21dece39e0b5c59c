package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class BlobFileTest {
  @TempDir Path directory;

  @Test
  void aFileOfRocksDbIsSoundUntilAnyByteChangesOrItIsCut() throws Exception {
    Path file = write(40);
    BlobFile.verify(file);
    byte[] whole = Files.readAllBytes(file);
    for (int at = 0; at < whole.length; at++) {
      byte[] flipped = whole.clone();
      flipped[at] ^= (byte) (1 << at % Byte.SIZE);
      Files.write(file, flipped);
      assertThatThrownBy(() -> BlobFile.verify(file)).as("%d", at).isInstanceOf(IOException.class);
      Files.write(file, Arrays.copyOf(whole, at));
      assertThatThrownBy(() -> BlobFile.verify(file)).as("%d", at).isInstanceOf(IOException.class);
    }
  }

  @Test
  void aValueLongerThanTheBufferIsVerifiedToItsEnd() throws Exception {
    Path file = write(200_000);
    BlobFile.verify(file);
    byte[] content = Files.readAllBytes(file);
    content[content.length - 40] ^= 1;
    Files.write(file, content);
    assertThatThrownBy(() -> BlobFile.verify(file)).hasMessageContaining("damaged record");
  }

  private Path write(int valueBytes) throws RocksDBException, IOException {
    RocksDbLibrary.load(directory.resolve("library"));
    byte[] value = new byte[valueBytes];
    new Random(1).nextBytes(value);
    Path database = directory.resolve("db");
    try (Options options =
            new Options()
                .setCreateIfMissing(true)
                .setEnableBlobFiles(true)
                .setBlobCompressionType(CompressionType.LZ4_COMPRESSION);
        RocksDB db = RocksDB.open(options, database.toString());
        FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
      db.put(new byte[] {1}, value);
      db.put(new byte[] {2}, value);
      db.flush(flush);
    }
    try (Stream<Path> files = Files.list(database)) {
      return files.filter(file -> file.toString().endsWith(".blob")).findAny().orElseThrow();
    }
  }
}
