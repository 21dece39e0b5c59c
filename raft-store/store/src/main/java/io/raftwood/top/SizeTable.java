package io.raftwood.top;

import io.raftwood.bytes.Bytes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sums up the sizes of the keys under a prefix by folder, in bounded memory. Not thread-safe. */
public final class SizeTable {
  /** With more folders than this, the smaller half is forgotten. */
  static final int FOLDERS_MAX = 1024;

  /** The most heap that a table takes. */
  public static final long BYTES_MAX = FOLDERS_MAX * (Subject.NAME_BYTES_MAX + 200L);

  static final int SHOWN = 20;

  private final Bytes prefix;
  private final Bytes separator;
  private final Map<Subject, Row> folders = new HashMap<>();
  private final TopK<Row> largest = new TopK<>(SHOWN, Row::bytes);
  private long keys;
  private long bytes;
  private boolean pruned;

  /** A folder or a key. */
  public record Row(Subject subject, long keys, long bytes) {}

  /** A key's folder ends with the first {@code separator} after {@code prefix}, else with that. */
  public SizeTable(Bytes prefix, Bytes separator) {
    this.prefix = prefix;
    this.separator = separator;
  }

  /** Counts the key {@code name}, which begins with the prefix. */
  public void add(int database, Bytes name, long size) {
    keys++;
    bytes += size;
    Subject key = new Subject(Subject.Kind.KEY, database, name);
    largest.offer(new Row(key, 1, size));
    Subject folder = new Subject(Subject.Kind.KEY, database, folderOf(key.name()));
    folders.merge(
        folder,
        new Row(folder, 1, size),
        (old, one) -> new Row(folder, old.keys + 1, old.bytes + size));
    if (folders.size() > FOLDERS_MAX) {
      List<Row> kept = largestFolders(FOLDERS_MAX / 2);
      folders.clear();
      kept.forEach(row -> folders.put(row.subject, row));
      pruned = true;
    }
  }

  private Bytes folderOf(Bytes name) {
    int length = separator.length();
    for (int end = prefix.length() + length; end <= name.length(); end++) {
      if (Arrays.equals(
          name.unsafeArray(), end - length, end, separator.unsafeArray(), 0, length)) {
        return name.slice(0, end);
      }
    }
    return prefix;
  }

  public List<Row> largestFolders() {
    return largestFolders(SHOWN);
  }

  private List<Row> largestFolders(int count) {
    TopK<Row> top = new TopK<>(count, Row::bytes);
    folders.values().forEach(top::offer);
    return top.heaviestFirst();
  }

  public List<Row> largestKeys() {
    return largest.heaviestFirst();
  }

  public long keys() {
    return keys;
  }

  public long bytes() {
    return bytes;
  }

  /** Whether folders were forgotten, so that their figures are lower bounds. */
  public boolean isPruned() {
    return pruned;
  }
}
