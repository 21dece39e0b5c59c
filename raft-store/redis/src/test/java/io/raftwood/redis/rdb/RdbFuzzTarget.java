package io.raftwood.redis.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/** Takes bytes as an RDB file. The reader may refuse them, but must yield only valid items. */
public final class RdbFuzzTarget {
  private static final Path SPOOLS = Path.of(System.getProperty("java.io.tmpdir"));

  private RdbFuzzTarget() {}

  /** Writes the seed corpus into the directory {@code args[0]}. */
  public static void main(String[] args) throws IOException {
    writeCorpus(args[0], RdbSamples::file);
  }

  static void writeCorpus(String directory, Function<RdbSamples.Sample, Bytes> seed)
      throws IOException {
    Path corpus = Files.createDirectories(Path.of(directory));
    for (int i = 0; i < RdbSamples.ALL.size(); i++) {
      Files.write(corpus.resolve("seed-" + i), seed.apply(RdbSamples.ALL.get(i)).unsafeArray());
    }
  }

  public static void fuzzerTestOneInput(byte[] input) {
    accepts(input);
  }

  static boolean accepts(byte[] input) {
    try (RdbReader reader = new RdbReader(new ByteArrayInputStream(input), SPOOLS)) {
      for (Optional<RdbKey> key = reader.next(); key.isPresent(); key = reader.next()) {
        RdbKey named = new RdbKey(0, Bytes.of('k'), key.get().type(), key.get().expiryMillis());
        reader.readValue(element ->
            assertThat(named.type().isEmpty() || element.toItem(named).isInBounds()).isTrue());
      }
      return true;
    } catch (MalformedBytesException e) {
      return false;
    }
  }
}
