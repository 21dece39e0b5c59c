package io.raftwood.redis.rdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.redis.BloomHeader;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes an RDB file from the items of a backup, and counts what the format cannot hold. The same
 * items give the same bytes. Methods throw {@link UncheckedIOException}. Not thread-safe.
 */
public final class RdbWriter implements AutoCloseable {
  private final RdbOutput out;
  private final RdbVersion version;
  private final Path spoolDirectory;
  private final LeftOut tables = new LeftOut();
  private final LeftOut documents = new LeftOut();
  private final LeftOut filters = new LeftOut();
  private Optional<OpenObject> open = Optional.empty();
  private int database = -1;
  private long checksum;
  private long bytes;
  private long keys;
  private boolean withJson;
  private boolean expiringFields;
  private boolean disputed;

  private record OpenObject(RdbKey key, ValueWriter value) {}

  /** Writes the header. An object of more than 1 MiB passes through {@code spoolDirectory}. */
  public RdbWriter(OutputStream stream, RdbVersion version, Path spoolDirectory) {
    this.version = version;
    this.spoolDirectory = spoolDirectory;
    this.out = new RdbOutput(new Summed(stream)).raw(Bytes.utf8(version.header));
  }

  /** Also writes JSON documents, so that only a server that has that type loads the file. */
  public void includeJson() {
    withJson = true;
  }

  /** Adds a library of functions; before any item. */
  public void addLibrary(Bytes text) {
    out.u8(RdbCodes.FUNCTION).string(text);
  }

  /** Adds an item of the family of records, unless it has expired by {@code clockMillis}. */
  public void add(Bytes encoded, long clockMillis) {
    DatabaseItem item = DatabaseItem.decode(encoded);
    if (ElementItem.isOne(item.item())) {
      add(item.database(), ElementItem.decode(item.item()), clockMillis);
      return;
    }
    RecordItem record = RecordItem.decode(item.item());
    RdbKey key =
        new RdbKey(item.database(), record.id().name(), Optional.empty(), record.expiryMillis());
    if (!key.isLiveAt(clockMillis)) {
      return;
    }
    if (record.id().kind() == RecordKind.KEY) {
      endObject();
      begin(key, RdbCodes.STRING);
      out.string(record.value());
    } else {
      String place = item.database() == 0 ? "" : " in database " + item.database();
      tables.add(record.id().table().concat(Bytes.utf8(place)));
    }
  }

  private void add(int itsDatabase, ElementItem item, long clockMillis) {
    RdbKey key =
        new RdbKey(itsDatabase, item.object(), Optional.of(item.type()), item.expiryMillis());
    RdbElement element = RdbElement.of(item);
    if (!key.isLiveAt(clockMillis) || !element.isLiveAt(clockMillis)) {
      return;
    }
    if (item.type() == ObjectType.BLOOM || item.type() == ObjectType.JSON && !withJson) {
      leaveOut(item);
      return;
    }
    if (open.isEmpty() || !open.get().key.equals(key)) {
      endObject();
      open =
          Optional.of(
              new OpenObject(
                  key, ValueWriter.of(item.type(), version, Optional.of(spoolDirectory))));
    }
    expiringFields |= element.expiryMillis() != 0;
    open.get().value.add(element);
  }

  /** Every filter has its first block. */
  private void leaveOut(ElementItem item) {
    if (item.type() == ObjectType.JSON) {
      documents.add(item.object());
    } else if (item.element().equals(BloomHeader.blockName(0))) {
      filters.add(item.object());
    }
  }

  private void endObject() {
    if (open.isPresent()) {
      begin(open.get().key, open.get().value.encoding());
      open.get().value.writeTo(out);
      disputed |= open.get().value.isDisputed();
      close();
    }
  }

  private void begin(RdbKey key, int encoding) {
    if (key.database() != database) {
      database = key.database();
      out.u8(RdbCodes.DATABASE).number(database);
    }
    if (key.expiryMillis() != 0) {
      out.u8(RdbCodes.EXPIRY_MILLIS).little(key.expiryMillis());
    }
    out.u8(encoding).string(key.name());
    keys++;
  }

  /** Whether the header is wrong, because a field expires. The file must then be written again. */
  public boolean needsNewerVersion() {
    return expiringFields && version == RdbVersion.COMMON;
  }

  /**
   * Ends the file.
   *
   * @param trees whether the cluster has trees
   * @return what the file lacks, as its auxiliary field {@code raftwood-left-out} says too
   */
  public List<String> finish(boolean trees) {
    endObject();
    List<String> leftOut = new ArrayList<>(keysLeftOut());
    tables.describe("hustdb's tables (%s) with %d record%s").ifPresent(leftOut::add);
    if (trees) {
      leftOut.add("the trees");
    }
    String note =
        leftOut.stream().map(what -> what + "; ").collect(Collectors.joining())
            + "the versions of keys";
    out.u8(RdbCodes.AUX).string(Bytes.utf8("raftwood-left-out")).string(Bytes.utf8(note));
    out.u8(RdbCodes.END);
    out.little(checksum);
    return leftOut;
  }

  /** The Redis keys that the file lacks, by type. */
  public List<String> keysLeftOut() {
    return Stream.of(
            documents.describe("%2$d JSON document%3$s (%1$s) without --rdb-json"),
            filters.describe("%2$d Bloom filter%3$s (%1$s)"))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Says if some of the version's servers cannot read the finished file. */
  public Optional<String> warning() {
    if (!disputed) {
      return Optional.empty();
    }
    return Optional.of(
        "a stream has a string of 16378 or 2097146 bytes, which newer servers encode differently: "
            + (version == RdbVersion.COMMON
                ? "this file is for Redis 7.0; for Redis 8.8 or Valkey 9, export with --rdb-dialect"
                : "check the file with your server's redis-check-rdb"));
  }

  public long keys() {
    return keys;
  }

  /** The length of the file so far. */
  public long bytes() {
    return bytes;
  }

  /** Drops an unfinished object. Leaves the stream open. */
  @Override
  public void close() {
    open.ifPresent(object -> object.value.close());
    open = Optional.empty();
  }

  private final class Summed extends OutputStream {
    private final OutputStream stream;

    Summed(OutputStream stream) {
      this.stream = stream;
    }

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value});
    }

    @Override
    public void write(byte[] array, int from, int count) throws IOException {
      checksum = Crc64.update(checksum, array, from, from + count);
      bytes += count;
      stream.write(array, from, count);
    }
  }
}
