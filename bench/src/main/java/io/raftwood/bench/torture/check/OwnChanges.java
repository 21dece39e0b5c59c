package io.raftwood.bench.torture.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sequential changes of one client, to records in one group that no other client changes. Every
 * watcher must see exactly these changes, in this order. Thread-safe.
 */
public final class OwnChanges {
  private final List<WatchedChange> certain = new ArrayList<>();
  private final List<Possible> possible = new ArrayList<>();

  /**
   * A change of unknown outcome, which may appear once.
   *
   * @param behind the number of certain changes that precede it
   */
  private record Possible(WatchedChange change, int behind) {}

  /** Records an acknowledged change. */
  public synchronized void happened(WatchedChange change) {
    certain.add(change);
  }

  /** Records a change of unknown outcome. Its record must not be changed again. */
  public synchronized void mayHappen(WatchedChange change) {
    possible.add(new Possible(change, certain.size()));
  }

  /** How many changes are certain. */
  public synchronized int size() {
    return certain.size();
  }

  /** How the changes that a watcher saw differ from those that were made. */
  public synchronized Optional<String> difference(List<WatchedChange> seen) {
    List<Possible> open = new ArrayList<>(possible);
    int at = 0;
    boolean gap = false;
    for (WatchedChange change : seen) {
      if (change.equals(WatchedChange.GONE)) {
        gap = true;
        continue;
      }
      int found = gap ? find(change, at) : at;
      if (found < certain.size() && certain.get(found).matches(change)) {
        at = found + 1;
        gap = false;
      } else if (!gap && !take(open, change, at)) {
        return Optional.of("'" + change + "' in place of '" + expected(at) + "'" + place(at));
      }
    }
    return at == certain.size() || gap
        ? Optional.empty()
        : Optional.of("it ends before '" + expected(at) + "'" + place(at));
  }

  private int find(WatchedChange change, int from) {
    int at = from;
    while (at < certain.size() && !certain.get(at).matches(change)) {
      at++;
    }
    return at;
  }

  private static boolean take(List<Possible> open, WatchedChange change, int at) {
    for (Possible one : open) {
      if (one.change.matches(change) && one.behind <= at) {
        return open.remove(one);
      }
    }
    return false;
  }

  private String expected(int at) {
    return at < certain.size() ? certain.get(at).toString() : "nothing more";
  }

  private String place(int at) {
    return ", behind " + at + " of " + certain.size() + " changes";
  }

  /** How the records that result from {@code seen} differ from the actual ones. */
  public synchronized Optional<String> differenceOfState(List<WatchedChange> seen) {
    Map<String, WatchedChange> expected = state(certain);
    Map<String, WatchedChange> shown = state(seen);
    possible.forEach(one -> {
      expected.remove(one.change.record());
      shown.remove(one.change.record());
    });
    for (Map.Entry<String, WatchedChange> one : expected.entrySet()) {
      WatchedChange other = shown.remove(one.getKey());
      if (other == null || !other.matches(one.getValue())) {
        return Optional.of("'" + other + "' in place of '" + one.getValue() + "'");
      }
    }
    return shown.values().stream().findFirst().map(more -> "'" + more + "' is not there");
  }

  private static Map<String, WatchedChange> state(List<WatchedChange> changes) {
    Map<String, WatchedChange> records = new TreeMap<>();
    for (WatchedChange change : changes) {
      records.remove(change.record());
      if (change.isPut()) {
        records.put(change.record(), change);
      }
    }
    return records;
  }

  @Override
  public synchronized String toString() {
    return Stream.concat(
            certain.stream().map(change -> change + "\n"),
            possible.stream().map(one -> "perhaps " + one.change + "\n"))
        .collect(Collectors.joining());
  }
}
