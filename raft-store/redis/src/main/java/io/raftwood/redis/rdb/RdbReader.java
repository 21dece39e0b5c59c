package io.raftwood.redis.rdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.IoErrors;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvLimits;
import io.raftwood.redis.script.Library;
import io.raftwood.redis.script.Script;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads an RDB file of Redis or Valkey from any stream, key by key. It may take up to 16 KiB beyond
 * the file's end from the stream, but never waits for them.
 *
 * <p>Methods throw {@link MalformedBytesException}, also if the stream fails; {@link #offset} then
 * says where. The checksum comes last, so data is known to be intact only after the last key. Not
 * thread-safe.
 */
public final class RdbReader implements AutoCloseable {
  private static final int HEADER_BYTES = 9;

  private static final Pattern HEADER = Pattern.compile("(?:REDIS0|VALKEY)([0-9]{3})");
  private static final int FIRST_VERSION_WITH_CHECKSUM = 5;
  private static final int AUX_BYTES_MAX = 64;
  private static final Set<String> AOF_MARKS = Set.of("aof-preamble", "aof-base");

  private final RdbInput in;
  private final int version;
  private final ValueReader values;
  private final List<Bytes> libraries = new ArrayList<>();
  private Optional<ValueReader.Encoding> unread = Optional.empty();
  private int database;
  private long expiryMillis;
  private long libraryBytes;
  private boolean lacksLibraries;
  private long checksum;
  private boolean partOfAof;

  /** Reads the header. What a key needs beyond 1 MiB of memory goes to {@code spoolDirectory}. */
  public RdbReader(InputStream stream, Path spoolDirectory) {
    in = new RdbInput((into, most) -> read(stream, into, most), Long.MAX_VALUE, length -> {});
    Matcher header = HEADER.matcher(in.bytes(HEADER_BYTES, HEADER_BYTES).orElseThrow().toUtf8());
    RdbInput.require(header.matches(), "it has no RDB header");
    version = Integer.parseInt(header.group(1));
    values = new ValueReader(in, version, Optional.of(spoolDirectory));
  }

  private static int read(InputStream stream, byte[] into, int most) {
    try {
      return stream.read(into, 0, most);
    } catch (EOFException e) {
      return -1;
    } catch (IOException e) {
      throw new MalformedBytesException(IoErrors.reason(e));
    }
  }

  /** The next key, whether or not the last value was read; empty, once, at the end. */
  public Optional<RdbKey> next() {
    if (unread.isPresent()) {
      readValue(element -> {});
    }
    expiryMillis = 0;
    while (in.peek() >= RdbCodes.SLOT_SIZES) {
      int opcode = in.u8();
      if (opcode == RdbCodes.END) {
        verifyChecksum();
        return Optional.empty();
      }
      follow(opcode);
    }
    ValueReader.Encoding named = values.encoding();
    Bytes name = in.string(2 * KvLimits.KEY_BYTES_MAX).orElse(Bytes.EMPTY);
    unread = Optional.of(values.atValue(named));
    return Optional.of(new RdbKey(database, name, unread.get().type(), expiryMillis));
  }

  /**
   * Gives the elements of the last key to {@code elements}.
   *
   * @return why Raftwood cannot store the value, of which some elements may have been given
   */
  public Optional<String> readValue(Consumer<RdbElement> elements) {
    ValueReader.Encoding encoding = unread.orElseThrow();
    unread = Optional.empty();
    return values.read(encoding, elements);
  }

  private void follow(int opcode) {
    switch (opcode) {
      case RdbCodes.DATABASE -> database = (int) Math.min(Integer.MAX_VALUE, in.length());
      case RdbCodes.EXPIRY_MILLIS -> expiryMillis = Math.max(1, in.little(Long.BYTES));
      case RdbCodes.EXPIRY_SECONDS -> expiryMillis = Math.max(1, 1000 * in.little(Integer.BYTES));

      case RdbCodes.AUX -> readAux(auxText(), auxText());
      case RdbCodes.FUNCTION -> readLibrary();
      case RdbCodes.MODULE_DATA -> ForeignData.skipModuleValue(in);
      case RdbCodes.SLOT_SIZES -> in.skipNumbers(3);
      case RdbCodes.DATABASE_SIZES -> in.skipNumbers(2);
      case RdbCodes.IDLE_TIME -> in.skipNumbers(1);
      case RdbCodes.FREQUENCY -> in.skip(1);
      default -> throw new MalformedBytesException("opcode " + opcode + " is unknown");
    }
  }

  private void readLibrary() {
    Optional<Bytes> text = in.string(Script.MAX_BYTES);
    libraryBytes += text.map(one -> one.length() + Library.OVERHEAD_BYTES).orElse(0);
    if (text.isPresent() && libraryBytes <= Library.TOTAL_BYTES_MAX) {
      libraries.add(text.get());
    } else {
      lacksLibraries = true;
    }
  }

  private String auxText() {
    return in.string(AUX_BYTES_MAX).orElse(Bytes.EMPTY).toUtf8();
  }

  private void readAux(String name, String value) {
    partOfAof |= AOF_MARKS.contains(name) && value.equals("1");
  }

  private void verifyChecksum() {
    checksum = in.checksum();
    long stored = version < FIRST_VERSION_WITH_CHECKSUM ? 0 : in.little(Long.BYTES);
    // A server with "rdbchecksum no" stores 0.
    RdbInput.require(
        stored == 0 || stored == checksum, "the checksum does not match the bytes before it");
  }

  /** How many bytes have been read. */
  public long offset() {
    return in.offset();
  }

  /** The computed checksum, once the end is reached. */
  public long checksum() {
    return checksum;
  }

  /** The texts of the libraries of functions so far. */
  public List<Bytes> libraries() {
    return List.copyOf(libraries);
  }

  /** Whether a library was skipped, because it or all together exceed their limit. */
  public boolean lacksLibraries() {
    return lacksLibraries;
  }

  /** Whether this is the beginning of an append-only file; known after the first {@link #next}. */
  public boolean isPartOfAof() {
    return partOfAof;
  }

  /** Leaves the stream open. */
  @Override
  public void close() {
    values.close();
  }
}
