package io.raftwood.cli.transfer;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Retry;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.kv.DatabaseItem;
import io.raftwood.kv.ElementItem;
import io.raftwood.kv.RecordItem;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A buffer that sends records and tree entries to a cluster in idempotent batches. Everything added
 * is stored after {@link #flush}. Methods throw {@link
 * io.raftwood.cli.command.CommandFailedException}. Not thread-safe.
 */
final class ImportSink implements ItemSink {
  private static final int CALL_BYTES = 256 * 1024;
  private static final int CALL_ITEMS = 2000;

  private final CommandSession session;
  private final String rule;
  private final boolean redisAlone;
  private final List<Bytes> items = new ArrayList<>();
  private final ByteArrayOutputStream entries = new ByteArrayOutputStream();
  private Optional<String> witness = Optional.empty();
  private Bytes tree = Bytes.EMPTY;
  private int entryLines;
  private long bytes;
  private long written;
  private long kept;
  private long expired;
  private long refused;

  /** With {@code overwrite}, existing records are replaced whatever their version. */
  ImportSink(CommandSession session, boolean overwrite, boolean redisAlone) {
    this.redisAlone = redisAlone;
    this.session = session;
    this.rule = overwrite ? "overwrite" : "newer";
  }

  /** Adds a record. Outside database 0 it must be a key, which HTTP cannot probe as a witness. */
  @Override
  public void record(int database, RecordItem item) {
    if (item.expiryMillis() == 0 && database == 0) {
      witness = ImportProbe.of(item.id()).or(() -> witness);
    }
    add(new DatabaseItem(database, item.encode()).encode());
  }

  @Override
  public void element(int database, ElementItem item) {
    add(new DatabaseItem(database, item.encode()).encode());
  }

  private void add(Bytes encoded) {
    items.add(encoded);
    bytes += encoded.length();
    if (bytes >= CALL_BYTES || items.size() == CALL_ITEMS) {
      sendRecords();
    }
  }

  /** Creates a tree, unless it exists. */
  void tree(Bytes name) {
    flush();
    session.send(
        ApiRequest.write("/dt/create", Target.CLUSTER, WriteOptions.randomKey())
            .withField("tree_id", name));
  }

  /** Adds a tree entry; an existing key keeps its value. */
  void entry(Bytes ofTree, Bytes key, Bytes value) {
    if (!ofTree.equals(tree)) {
      sendEntries();
      tree = ofTree;
    }
    String line = ApiRequest.encoded(key) + "\t" + ApiRequest.encoded(value) + "\n";
    entries.writeBytes(Bytes.utf8(line).unsafeArray());
    entryLines++;
    witness = ImportProbe.of(ofTree, key).or(() -> witness);
    if (entries.size() >= CALL_BYTES || entryLines == CALL_ITEMS) {
      sendEntries();
    }
  }

  void flush() {
    sendRecords();
    sendEntries();
  }

  private void sendRecords() {
    if (items.isEmpty()) {
      return;
    }
    ApiRequest request =
        ApiRequest.post("/admin/import", Target.CLUSTER, Retry.SEQUENTIAL)
            .with("family", 1)
            .with("rule", rule)
            .with("redis-alone", String.valueOf(redisAlone))
            .withBody(ArchivePage.encodeItems(items));
    JSONObject counts = JSON.parseObject(session.send(request).text());
    written += counts.getLongValue("written");
    kept += counts.getLongValue("kept");
    expired += counts.getLongValue("expired");
    refused += counts.getLongValue("refused");
    items.clear();
    bytes = 0;
  }

  private void sendEntries() {
    if (entryLines == 0) {
      return;
    }
    ApiRequest request =
        ApiRequest.write("/dt/load", Target.CLUSTER, WriteOptions.randomKey())
            .with("tree_id", tree)
            .withBody(Bytes.wrap(entries.toByteArray()));
    JSONObject counts = JSON.parseObject(session.send(request).text()).getJSONObject("data");
    written += counts.getLongValue("inserted");
    kept += counts.getLongValue("existing");
    entries.reset();
    entryLines = 0;
  }

  /** A probe for one of the latest records or entries; see {@link ImportProbe}. */
  Optional<String> witness() {
    return witness;
  }

  /** Adds the number of records that were rejected in an earlier run. */
  void refusedBefore(long count) {
    refused += count;
  }

  /** The number of items rejected because their table or key is of another kind. */
  long refused() {
    return refused;
  }

  /** A summary of the outcomes so far. */
  String counts() {
    return written + " written, " + kept + " kept as they were, " + expired + " expired";
  }
}
