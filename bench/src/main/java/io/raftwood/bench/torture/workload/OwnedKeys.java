package io.raftwood.bench.torture.workload;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The expected state of the keys below a prefix that only one client writes. Names are ASCII, so
 * they sort like their bytes. For one thread at a time.
 */
final class OwnedKeys {
  private final String prefix;
  private final TreeMap<String, String> values = new TreeMap<>();

  /** The keys whose last write has an unknown outcome. */
  private final Set<String> open = new HashSet<>();

  OwnedKeys(String prefix) {
    this.prefix = prefix;
  }

  String prefix() {
    return prefix;
  }

  /**
   * A key was written.
   *
   * @param value that it has now; empty = it was deleted
   * @param known whether that is certain
   */
  void written(String name, Optional<String> value, boolean known) {
    if (!known) {
      open.add(name);
    }
    values.remove(name);
    value.ifPresent(one -> values.put(name, one));
  }

  /**
   * How {@code shown} differs from what it must be.
   *
   * @param shown {@code key=value} in the order of the responses
   * @param from the first name
   * @param to the one behind the last, not before {@code from}
   */
  Optional<String> difference(List<String> shown, String from, String to, boolean reverse) {
    List<String> expected = new ArrayList<>();
    NavigableMap<String, String> range = values.subMap(from, true, to, false);
    (reverse ? range.descendingMap() : range)
        .forEach((name, value) -> expected.add(prefix + name + "=" + value));
    List<String> certain = shown.stream().filter(this::isCertain).toList();
    expected.removeIf(record -> !isCertain(record));
    if (certain.equals(expected)) {
      return Optional.empty();
    }
    int at = 0;
    while (at < Math.min(certain.size(), expected.size())
        && certain.get(at).equals(expected.get(at))) {
      at++;
    }
    return Optional.of(
        "%d of %d records, at %d: '%s' in place of '%s'"
            .formatted(certain.size(), expected.size(), at, at(certain, at), at(expected, at)));
  }

  private boolean isCertain(String record) {
    int end = record.indexOf('=');
    return !record.startsWith(prefix) || !open.contains(record.substring(prefix.length(), end));
  }

  private static String at(List<String> records, int at) {
    return at < records.size() ? records.get(at) : "the end";
  }
}
