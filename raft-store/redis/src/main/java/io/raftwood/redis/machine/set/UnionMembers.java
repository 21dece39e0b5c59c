package io.raftwood.redis.machine.set;

import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The different members of sets that are walked one after another, numbered as they come. All sets
 * have the same order, so the new members of each are a sorted run, and a few runs are searched by
 * merging. A hash table of many members would miss the processor's cache for each.
 */
public final class UnionMembers {
  /** With more sets, merging would pass each member too often. */
  private static final int RUNS_MAX = 8;

  private final List<Bytes> members = new ArrayList<>();
  private long[] places = new long[16];

  /** Null if the runs are merged. */
  private final Map<Bytes, Integer> numbers;

  /** Where each run begins; the last one is that of the present set. */
  private final int[] starts = new int[RUNS_MAX];

  /** How far the present set has come in each earlier run. */
  private final int[] reached = new int[RUNS_MAX];

  private int runs;

  /** For at most so many {@code sets}. */
  public UnionMembers(int sets) {
    this.numbers = sets > RUNS_MAX ? new HashMap<>() : null;
  }

  /** Comes before the members of each set. */
  public void beginSet() {
    if (numbers == null) {
      starts[runs++] = members.size();
      System.arraycopy(starts, 0, reached, 0, runs);
    }
  }

  /** The number of the set's next member, which has {@code place}; -1 if it is new, and added. */
  public int add(long place, Bytes member) {
    Integer known = numbers == null ? find(place, member) : numbers.get(member);
    if (known != null) {
      return known;
    }
    if (numbers != null) {
      numbers.put(member, members.size());
    }
    places = members.size() < places.length ? places : Arrays.copyOf(places, 2 * places.length);
    places[members.size()] = place;
    members.add(member);
    return -1;
  }

  private Integer find(long place, Bytes member) {
    for (int run = 0; run < runs - 1; run++) {
      int order = -1;
      while (order < 0 && reached[run] < starts[run + 1]) {
        int at = reached[run];
        order =
            places[at] == place
                ? members.get(at).compareTo(member)
                : Long.compare(places[at], place);
        reached[run] += order < 0 ? 1 : 0;
      }
      if (order == 0) {
        return reached[run];
      }
    }
    return null;
  }
}
