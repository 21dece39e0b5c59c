package io.raftwood.cli.transfer.cluster;

import com.alibaba.fastjson2.JSON;
import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Retry;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.kv.DatabaseItem;
import io.raftwood.kv.ElementItem;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A buffer that sends records and tree entries to a cluster in idempotent batches. Everything added
 * is stored after {@link #flush}. Methods throw {@link
 * io.raftwood.cli.command.CommandFailedException}. Not thread-safe.
 */
public final class ImportSink implements ImportItem.Sink {
  private static final String PATH = "/admin/import";
  private static final int CALL_BYTES = 256 * 1024;
  private static final int CALL_ITEMS = 2000;

  /** A longer name is too large for a checkpoint. */
  private static final int WITNESS_BYTES_MAX = 1024;

  private final CommandSession session;
  private final ImportRule rule;
  private final boolean redisAlone;
  private final List<Bytes> items = new ArrayList<>();
  private final List<ImportItem.TreeEntry> entries = new ArrayList<>();
  private Optional<Supplier<ImportProbe>> witness = Optional.empty();
  private long itemBytes;
  private long entryBytes;
  private ImportCounts counts = ImportCounts.NONE;

  /** {@code redisAlone} says that only Redis' clients have written the source. */
  public ImportSink(CommandSession session, ImportRule rule, boolean redisAlone) {
    this.session = session;
    this.rule = rule;
    this.redisAlone = redisAlone;
  }

  public ImportRule rule() {
    return rule;
  }

  /** Adds a record. Outside database 0 it must be a key. */
  @Override
  public void record(int database, RecordItem item) {
    RecordId id = item.id();
    if (item.expiryMillis() == 0 && rule.isOfWholeKeys()) {
      offerWitness(id.name(), () -> ImportProbe.of(ImportItem.of(database, item)));
    } else if (item.expiryMillis() == 0 && database == 0) {
      offerWitness(id.name(), () -> ImportProbe.of(id));
    }
    add(List.of(new DatabaseItem(database, item.encode()).encode()));
  }

  @Override
  public void element(int database, ElementItem item) {
    add(List.of(new DatabaseItem(database, item.encode()).encode()));
  }

  /** Adds all elements of an object, which then share a request. */
  public void object(List<ImportItem.Element> elements) {
    ImportItem.Element first = elements.get(0);
    if (!first.isExpiredAt(Long.MAX_VALUE)) {
      offerWitness(first.name(), () -> ImportProbe.of(first));
    }
    add(encoded(elements));
  }

  /**
   * Begins an object at once, and leaves the outcome uncounted. Without the idempotency key, a
   * retry would take the first attempt's elements for a client's.
   */
  public ImportCounts firstPiece(List<ImportItem.Element> elements) {
    return send(
        ApiRequest.write(PATH, Target.CLUSTER, WriteOptions.randomKey()), rule, encoded(elements));
  }

  /** Continues at once the object that {@link #firstPiece} has begun. */
  public void laterPiece(List<ImportItem.Element> elements) {
    count(new ImportCounts(0, 0, 0, 0, send(ImportRule.NEWER, encoded(elements)).refused()));
  }

  private static List<Bytes> encoded(List<ImportItem.Element> elements) {
    return elements.stream()
        .map(one -> new DatabaseItem(one.database(), one.item().encode()).encode())
        .toList();
  }

  private void add(List<Bytes> encoded) {
    long bytes = encoded.stream().mapToLong(Bytes::length).sum();
    if (itemBytes + bytes > CALL_BYTES || items.size() + encoded.size() > CALL_ITEMS) {
      sendRecords();
    }
    items.addAll(encoded);
    itemBytes += bytes;
    if (itemBytes >= CALL_BYTES) {
      sendRecords();
    }
  }

  /** Creates a tree, unless it exists. */
  @Override
  public void tree(Bytes name) {
    flush();
    new TreeEntries(session).create(name);
  }

  @Override
  public void entry(ImportItem.TreeEntry entry) {
    if (!entries.isEmpty() && !entries.get(0).tree().equals(entry.tree())) {
      sendEntries();
    }
    entries.add(entry);
    entryBytes += entry.key().length() + entry.value().length();
    offerWitness(entry.key(), () -> ImportProbe.of(entry));
    if (entryBytes >= CALL_BYTES || entries.size() == CALL_ITEMS) {
      sendEntries();
    }
  }

  public void flush() {
    sendRecords();
    sendEntries();
  }

  private void sendRecords() {
    if (!items.isEmpty()) {
      count(send(rule, items));
      items.clear();
      itemBytes = 0;
    }
  }

  private ImportCounts send(ImportRule by, List<Bytes> encoded) {
    return send(ApiRequest.post(PATH, Target.CLUSTER, Retry.SEQUENTIAL), by, encoded);
  }

  private ImportCounts send(ApiRequest bare, ImportRule by, List<Bytes> encoded) {
    ApiRequest request =
        bare.with("family", 1)
            .with("rule", by.parameter)
            .with("redis-alone", String.valueOf(redisAlone))
            .withBody(ArchivePage.encodeItems(encoded));
    return ImportCounts.of(JSON.parseObject(session.send(request).text()));
  }

  private void sendEntries() {
    if (!entries.isEmpty()) {
      count(new TreeEntries(session).store(entries, rule == ImportRule.REPLACE));
      entries.clear();
      entryBytes = 0;
    }
  }

  private void offerWitness(Bytes name, Supplier<ImportProbe> probe) {
    if (name.length() <= WITNESS_BYTES_MAX) {
      witness = Optional.of(probe);
    }
  }

  /** The text of an {@link ImportProbe} for one of the latest items that never expire. */
  Optional<String> witness() {
    return witness.map(probe -> probe.get().text());
  }

  public void count(ImportCounts more) {
    counts = counts.plus(more);
  }

  public ImportCounts counts() {
    return counts;
  }
}
