package io.raftwood.cli.transfer.file;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.transfer.cluster.DatabaseRoom;
import io.raftwood.cli.transfer.cluster.ImportProbe;
import io.raftwood.cli.transfer.cluster.ImportRule;
import io.raftwood.cli.transfer.cluster.LibraryImport;
import io.raftwood.cli.transfer.item.ImportItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Finds out what an import would do, and changes nothing. It counts an object once, and judges
 * expiry by this machine's clock. Methods throw {@link CommandFailedException}. Not thread-safe.
 */
final class ImportSurvey {
  private static final int BATCH_KEYS = 2000;
  private static final int BATCH_BYTES = 1 << 20;

  private final CommandSession session;
  private final ImportRule rule;
  private final DatabaseRoom room;
  private final UnfinishedKeys unfinished;
  private final Consumer<String> conflicts;
  private final List<Key> batch = new ArrayList<>();
  private final Map<Integer, Long> growth = new TreeMap<>();
  private Optional<ImportItem> previous = Optional.empty();
  private Optional<Set<String>> libraries = Optional.empty();
  private long batchBytes;
  private long absent;
  private long existing;
  private long expired;

  /** A Redis key, a table's record or a tree's entry, without its value. */
  private static final class Key {
    private final int database;
    private final String label;
    private final ImportProbe probe;
    private final boolean unfinished;

    private long bytes;
    private boolean live;

    Key(ImportItem.OfDatabase first, boolean unfinished) {
      this.unfinished = unfinished;
      database = first.database();

      label = first.label();
      probe = ImportProbe.of(first);
    }
  }

  /** {@code conflicts} is told of each key that exists. */
  ImportSurvey(
      CommandSession session,
      ImportRule rule,
      DatabaseRoom room,
      UnfinishedKeys unfinished,
      Consumer<String> conflicts) {
    this.session = session;
    this.rule = rule;
    this.room = room;
    this.unfinished = unfinished;
    this.conflicts = conflicts;
  }

  void add(ImportItem item) {

    switch (item) {
      case ImportItem.LibraryText library -> addLibrary(LibraryImport.name(library.text()));
      case ImportItem.OfTree part when !(part instanceof ImportItem.TreeEntry) ->
          growth.merge(part.database(), DatabaseRoom.bytes(part, true), Long::sum);
      case ImportItem.OfDatabase part -> addKey(part);
      case ImportItem.SizeLimit _, ImportItem.Boundary _ -> {}
    }
  }

  private void addKey(ImportItem.OfDatabase item) {

    boolean first = previous.filter(item::continues).isEmpty();
    if (first) {
      if (batch.size() == BATCH_KEYS || batchBytes >= BATCH_BYTES) {
        flush();
      }
      Key begun = new Key(item, unfinished.has(item));
      batch.add(begun);
      batchBytes += begun.label.length();
    }
    previous = Optional.of(item);
    if (!item.isExpiredAt(System.currentTimeMillis())) {
      Key key = batch.getLast();
      key.bytes += DatabaseRoom.bytes(item, !key.live);
      key.live = true;
    }
  }

  private void addLibrary(String name) {
    libraries = libraries.or(() -> Optional.of(new LibraryImport(session).present().keySet()));
    if (libraries.get().contains(name)) {
      existing++;
      conflicts.accept("library " + name);
    } else {
      absent++;
    }
  }

  /** Completes the counts, after the last item. */
  void flush() {
    List<Key> live = batch.stream().filter(key -> key.live).toList();
    expired += batch.size() - live.size();
    Set<ImportProbe> found =
        ImportProbe.found(session, live.stream().map(key -> key.probe).toList());
    measureReplaced(live.stream().filter(key -> found.contains(key.probe)).toList());
    for (Key key : live) {
      boolean exists = !key.unfinished && found.contains(key.probe);
      if (exists) {
        existing++;
        conflicts.accept(key.label);
      } else {
        absent++;
      }
      if (!(exists && rule == ImportRule.KEEP)) {
        growth.merge(key.database, growthBy(key), Long::sum);
      }
    }
    batch.clear();
    batchBytes = 0;
  }

  /** What a record or an entry replaces is not measured, so it counts in full. */
  private long growthBy(Key key) {
    return key.probe instanceof ImportProbe.OfKey name
        ? room.growth(key.database, name.name(), key.bytes)
        : key.bytes;
  }

  private void measureReplaced(List<Key> present) {
    Map<Integer, List<Bytes>> names = new TreeMap<>();
    for (Key key : present) {

      if (key.probe instanceof ImportProbe.OfKey name
          && (rule == ImportRule.REPLACE || key.unfinished)) {
        names.computeIfAbsent(name.database(), database -> new ArrayList<>()).add(name.name());
      }
    }
    names.forEach(room::replacing);
  }

  /** The bytes by which each database would grow at most. */
  Map<Integer, Long> growth() {
    return growth;
  }

  String summary() {
    return absent
        + " new, "
        + existing
        + " existing that would be "
        + (rule == ImportRule.KEEP ? "kept" : "replaced")
        + ", "
        + expired
        + " expired";
  }
}
