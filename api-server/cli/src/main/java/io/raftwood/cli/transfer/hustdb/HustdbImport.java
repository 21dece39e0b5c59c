package io.raftwood.cli.transfer.hustdb;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.cluster.ImportPosition;
import io.raftwood.cli.transfer.cluster.ImportSink;
import io.raftwood.kv.RecordItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The import from hustdb. It reads the listings in a fixed order: per node the keys of each file,
 * per node each hash and set, then each sorted set once. Two nodes hold each record, and the higher
 * version wins. Not thread-safe.
 */
public final class HustdbImport {
  /** The page size: values may be large, and the source holds a whole page in memory. */
  private static final int PAGE = 200;

  /** The longest run of hidden positions that is expected in a file. */
  private static final int HIDDEN_MAX = 10_000;

  private static final int PROBE = 1000;

  /** hustdb rejects larger offsets. */
  private static final long OFFSET_MAX = 1_000_000;

  private static final String KEYS_SEEN = "keysSeen";

  private final HustdbSource source;
  private final ImportSink sink;
  private final TransferProgress pace;
  private final ImportPosition position;

  public HustdbImport(
      HustdbSource source, ImportSink sink, TransferProgress pace, ImportPosition position) {
    this.source = source;
    this.sink = sink;
    this.pace = pace;
    this.position = position;
  }

  /**
   * A listing.
   *
   * @param name identifies it in the state file: unique, and stable across runs
   * @param uri without offset and size
   * @param items converts a page to records
   */
  private record Listing(
      String name, String uri, Function<List<JSONObject>, List<RecordItem>> items) {}

  /** Imports everything after the saved position. */
  public void run() {
    JSONObject begun = position.begun();
    long keysSeen = begun.getLongValue(KEYS_SEEN);
    List<HustdbSource.SourceStats> figures = new ArrayList<>();
    for (int peer = 0; peer < source.peers(); peer++) {
      figures.add(source.figures(peer));
    }
    String reached = begun.getString("listing");
    long offset = begun.getLongValue("offset");
    if (reached != null) {
      position.goOn(
          begun, "records up to number " + offset + " of " + reached.substring(2) + " are");
    }
    for (Listing listing : listings(figures)) {
      if (reached != null && listing.name.compareTo(reached) < 0) {
        continue;
      }
      long from = listing.name.equals(reached) ? offset : 0;
      keysSeen = walk(listing, from, keysSeen);
    }
    check(figures, keysSeen);
    position.done();
  }

  /** All listings, sorted by name. */
  private List<Listing> listings(List<HustdbSource.SourceStats> figures) {
    Map<String, Listing> all = new TreeMap<>();
    for (int peer = 0; peer < figures.size(); peer++) {
      for (int file = 0; file < source.files(peer); file++) {
        String name = String.format("1 keys of peer %06d file %06d", peer, file);
        String uri = "/keys?peer=" + peer + "&file=" + file;
        all.put(name, new Listing(name, uri, HustdbSource::keys));
      }
      for (Map.Entry<String, String> table : figures.get(peer).tables().entrySet()) {
        Listing listing = ofTable(peer, table.getKey(), table.getValue());
        all.put(listing.name, listing);
      }
    }
    return List.copyOf(all.values());
  }

  private static Listing ofTable(int peer, String table, String letter) {
    Bytes name = Bytes.utf8(table);
    Function<List<JSONObject>, List<RecordItem>> items =
        elements -> HustdbSource.records(letter, name, elements);
    if (letter.equals("Z")) {
      return new Listing("3 sorted set " + table, "/zrangebyrank?tb=" + table, items);
    }
    String uri = (letter.equals("H") ? "/hkeys?peer=" : "/smembers?peer=") + peer + "&tb=" + table;
    return new Listing(String.format("2 peer %06d table %s", peer, table), uri, items);
  }

  /** Imports a listing from {@code offset} to its end; returns the total of keys seen so far. */
  private long walk(Listing listing, long offset, long keysBefore) {
    long keys = keysBefore;
    int size = PAGE;
    long at = offset;
    while (true) {
      List<JSONObject> elements;
      try {
        elements = source.page(listing.uri, at, size);
      } catch (CommandFailedException e) {
        if (!e.token().equals("page-too-large") || size == 1) {
          throw e;
        }
        size /= 2;
        continue;
      }
      if (elements.isEmpty()) {
        long next = beyond(listing, at);
        if (next < 0) {
          return keys;
        }
        at = next;
        continue;
      }
      List<RecordItem> items = listing.items.apply(elements);
      items.forEach(item -> sink.record(0, item));
      sink.flush();
      pace.passed(listing.name.substring(2), bytes(items), items.size());
      keys += listing.name.startsWith("1") ? items.size() : 0;
      at += size;
      save(listing, at, keys);
    }
  }

  /**
   * The offset at which to continue after an empty page; negative at the end. hustdb's key listings
   * hide some positions, so only a long run of empty pages marks the end of a file.
   */
  private long beyond(Listing listing, long offset) {
    long end = Math.min(offset + HIDDEN_MAX, OFFSET_MAX - PROBE);
    boolean hides = listing.name.startsWith("1");
    for (long at = offset; hides && at < end; at += PROBE) {
      if (!source.page(listing.uri, at, PROBE).isEmpty()) {
        return at;
      }
    }
    return -1;
  }

  private static long bytes(List<RecordItem> items) {
    return items.stream().mapToLong(i -> i.id().name().length() + i.value().length()).sum();
  }

  private void save(Listing listing, long offset, long keys) {
    JSONObject reached = new JSONObject();
    reached.put("listing", listing.name);
    reached.put("offset", offset);
    reached.put(KEYS_SEEN, keys);
    position.reached(reached);
  }

  /** Compares the key count with the statistics, since hustdb's listings may have gaps. */
  private static void check(List<HustdbSource.SourceStats> figures, long keysSeen) {
    long counted = figures.stream().mapToLong(HustdbSource.SourceStats::keys).sum();
    if (keysSeen < counted) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "the source counts "
              + counted
              + " keys on its nodes, but its listings showed "
              + keysSeen
              + ": some have expired or were deleted meanwhile, or a page was empty before its"
              + " file's end; all listed keys were imported");
    }
  }
}
