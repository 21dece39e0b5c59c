package io.raftwood.cli.transfer.cluster;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.RequestWindow;
import io.raftwood.cli.client.RequestWindow.Names;
import io.raftwood.cli.command.Gaps;
import io.raftwood.cli.transfer.cluster.ImportCalls.Item;
import io.raftwood.cli.transfer.cluster.ImportCalls.Outcome;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.redis.script.Library;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A buffer that sends records and tree entries to a cluster in batches, several at once. The items
 * of one name keep their order. Everything added is stored after {@link #flush}. Methods throw
 * {@link io.raftwood.cli.command.CommandFailedException}. Not thread-safe.
 */
public final class ImportSink implements ImportItem.Sink, AutoCloseable {
  private static final int CALL_BYTES = 256 * 1024;
  private static final int CALL_ITEMS = 2000;

  /** A longer name is too large for a checkpoint. */
  private static final int WITNESS_BYTES_MAX = 1024;

  private final CommandSession session;
  private final ImportRule rule;
  private final ImportCalls calls;
  private final RequestWindow window = new RequestWindow();
  private final Gaps gaps = new Gaps();
  private final List<Item> items = new ArrayList<>();
  private final List<ImportItem.TreeEntry> entries = new ArrayList<>();
  private final List<Bytes> libraries = new ArrayList<>();
  private Optional<Supplier<ImportProbe>> witness = Optional.empty();
  private Consumer<ImportItem> unstored = item -> gaps.add(ImportCalls.gap(item));
  private boolean continues;
  private long itemBytes;
  private long entryBytes;
  private ImportCounts counts = ImportCounts.NONE;

  /** The items of a key are adjacent, so this suffices to name it once. */
  private Optional<Long> named = Optional.empty();

  /**
   * Sends by {@code rule}.
   *
   * @param redisAlone whether only Redis' clients have written the source
   */
  public ImportSink(CommandSession session, ImportRule rule, boolean redisAlone) {
    this.session = session;
    this.rule = rule;
    this.calls = new ImportCalls(session, redisAlone);
  }

  /**
   * Makes it a sink for keys that were found absent, or removed. It then counts only refusals.
   *
   * @param refused gets an item of each key with refused items, instead of {@link #gaps}
   */
  public ImportSink forNewKeys(Consumer<ImportItem> refused) {
    unstored = refused;
    continues = true;
    return this;
  }

  public ImportRule rule() {
    return rule;
  }

  @Override
  public void record(int database, RecordItem item) {
    RecordId id = item.id();
    if (item.expiryMillis() == 0) {
      offerWitness(id.name(), () -> ImportProbe.of(ImportItem.of(database, item)));
    }
    add(List.of(Item.of(database, item)));
  }

  @Override
  public void element(int database, ElementItem item) {
    add(List.of(Item.of(database, item)));
  }

  /** Adds all elements of an object, which then share a request. */
  public void object(List<ImportItem.Element> elements) {
    ImportItem.Element first = elements.get(0);
    if (!first.isExpiredAt(Long.MAX_VALUE)) {
      offerWitness(first.name(), () -> ImportProbe.of(first));
    }
    add(encoded(elements));
  }

  /** Begins an object at once, and leaves the outcome uncounted. */
  public ImportCounts firstPiece(List<ImportItem.Element> elements) {
    flush();
    new PinNotice(session, elements.getFirst().database()).give();
    return taken(calls.put(rule, encoded(elements)));
  }

  /** Continues, in a request of its own, an object that the import has begun. */
  public void piece(List<ImportItem.Element> elements) {
    send(encoded(elements), all -> calls.continueKeys(/* overwrite= */ false, all), _ -> {});
  }

  private static List<Item> encoded(List<ImportItem.Element> elements) {
    return elements.stream().map(one -> Item.of(one.database(), one.item())).toList();
  }

  private void add(List<Item> more) {
    long bytes = bytes(more);
    if (!fits(more.size(), bytes)) {
      sendAllButObjectOf(more.getFirst());
    }
    if (!fits(more.size(), bytes)) {
      sendRecords();
    }
    items.addAll(more);
    itemBytes += bytes;
    if (itemBytes >= CALL_BYTES) {
      sendRecords();
    }
  }

  private boolean fits(int count, long bytes) {
    return itemBytes + bytes <= CALL_BYTES && items.size() + count <= CALL_ITEMS;
  }

  /** Two requests that share an object cannot be in flight together. */
  private void sendAllButObjectOf(Item next) {
    Deque<Item> begun = new ArrayDeque<>();
    while (!items.isEmpty() && next.read().continues(items.getLast().read())) {
      begun.addFirst(items.removeLast());
    }
    sendRecords();
    items.addAll(begun);
    itemBytes = bytes(items);
  }

  private static long bytes(List<Item> all) {
    long bytes = 0;
    for (Item item : all) {
      bytes += item.encoded().length();
    }
    return bytes;
  }

  /** Creates a tree, unless it exists. */
  @Override
  public void tree(ImportItem.TreeStart start) {
    flush();
    new PinNotice(session, start.database()).give();
    new TreeEntries(session, start.database()).create(start.tree());
  }

  @Override
  public void entry(ImportItem.TreeEntry entry) {
    if (!entries.isEmpty() && !entry.isInTreeOf(entries.getFirst())) {
      sendEntries();
    }
    entries.add(entry);
    entryBytes += entry.key().length() + entry.value().length();
    offerWitness(entry.key(), () -> ImportProbe.of(entry));
    if (entryBytes >= CALL_BYTES || entries.size() == CALL_ITEMS) {
      sendEntries();
    }
  }

  @Override
  public void property(ImportItem.TreeProperty property) {
    // A pending checkpoint must not get its outcome.
    window.await();
    property
        .gap()
        .ifPresentOrElse(
            gaps::add,
            () ->
                count(
                    new TreeEntries(session, property.database())
                        .store(property, rule == ImportRule.REPLACE, gaps)));
  }

  @Override
  public void library(Bytes text) {
    libraries.add(text);
    if (libraries.stream().mapToLong(Bytes::length).sum() > Library.TOTAL_BYTES_MAX) {
      flush();
    }
  }

  public void flush() {
    sendAll();
    await();
  }

  /**
   * Sends what has been added, and has a later call run {@code action} once that is stored. The
   * counts and gaps are then those of exactly these items.
   */
  public void whenStored(Runnable action) {
    sendAll();
    window.then(action);
  }

  /** Takes the responses that have come. */
  public void poll() {
    window.poll();
  }

  /** Waits for the responses to what has been sent. */
  public void await() {
    window.await();
  }

  /** Lets the requests in flight end, and sends nothing more. */
  @Override
  public void close() {
    window.close();
  }

  private void sendAll() {
    if (!libraries.isEmpty()) {
      window.await();
      count(new LibraryImport(session).put(libraries, rule == ImportRule.REPLACE, gaps));
      libraries.clear();
    }
    sendRecords();
    sendEntries();
  }

  private void sendRecords() {
    if (!items.isEmpty()) {
      send(
          List.copyOf(items),
          continues
              ? all -> calls.continueKeys(rule == ImportRule.REPLACE, all)
              : all -> calls.put(rule, all),
          this::count);
    }
    items.clear();
    itemBytes = 0;
  }

  private void send(
      List<Item> batch, Function<List<Item>, Outcome> call, Consumer<ImportCounts> counted) {
    Names names = new Names();
    batch.forEach(item -> item.addTo(names));
    batch.stream()
        .map(item -> item.read().database())
        .distinct()
        .forEach(database -> new PinNotice(session, database).give());
    window.send(
        names, bytes(batch), () -> call.apply(batch), outcome -> counted.accept(taken(outcome)));
  }

  /** Names what was refused. */
  private ImportCounts taken(Outcome outcome) {
    for (Item item : outcome.refused()) {
      Optional<Long> digest = Optional.of(item.digest());
      if (!named.equals(digest)) {
        named = digest;
        unstored.accept(item.read());
      }
    }
    return outcome.counts();
  }

  private void sendEntries() {
    if (!entries.isEmpty()) {
      List<ImportItem.TreeEntry> batch = List.copyOf(entries);
      int database = batch.getFirst().database();
      window.send(
          new Names().add(ImportCalls.hash(database, batch.getFirst().tree())),
          entryBytes,
          () -> new TreeEntries(session, database).store(batch, rule == ImportRule.REPLACE),
          this::count);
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

  /** What the cluster has refused. */
  public Gaps gaps() {
    return gaps;
  }
}
