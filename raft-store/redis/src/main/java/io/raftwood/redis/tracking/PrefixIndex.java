package io.raftwood.redis.tracking;

import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The prefixes of the trackers in broadcasting mode. Not thread-safe. */
final class PrefixIndex {
  private final NavigableMap<Bytes, List<Tracker>> trackers = new TreeMap<>();

  void add(Bytes prefix, Tracker tracker) {
    trackers.computeIfAbsent(prefix, any -> new ArrayList<>(1)).add(tracker);
  }

  void remove(Bytes prefix, Tracker tracker) {
    List<Tracker> rest = new ArrayList<>(trackers.remove(prefix));
    rest.remove(tracker);
    if (!rest.isEmpty()) {
      trackers.put(prefix, rest);
    }
  }

  int size() {
    return trackers.size();
  }

  /** Passes on the trackers with a prefix of {@code key}; returns the number of steps taken. */
  int match(Bytes key, Consumer<Tracker> found) {
    int steps = 0;
    Map.Entry<Bytes, List<Tracker>> next = trackers.floorEntry(key);
    while (next != null) {
      if (key.startsWith(next.getKey())) {
        next.getValue().forEach(found);
        steps += next.getValue().size();
        next = trackers.lowerEntry(next.getKey());
      } else {
        // Any prefix of the key that sorts earlier is within what the two have in common.
        int common = Arrays.mismatch(key.unsafeArray(), next.getKey().unsafeArray());
        steps++;
        next = trackers.floorEntry(key.slice(0, common));
      }
    }
    return steps;
  }
}
