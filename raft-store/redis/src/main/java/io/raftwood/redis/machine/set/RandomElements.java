package io.raftwood.redis.machine.set;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.Elements;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.machine.command.SeededNumbers;
import io.raftwood.redis.machine.command.WorkLimit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Random selection of an object's elements, identical on all replicas for the same seed. For one
 * call.
 */
public final class RandomElements {
  /**
   * Elements have random places, so a seek favours those after large gaps. Skipping up to this many
   * evens that out; in small objects all are equally likely.
   */
  private static final int PASSED_MAX = 64;

  /** Requests for more elements than this get runs of adjacent ones. */
  private static final int WALKS_MAX = 1000;

  private final FoundObject object;
  private final WorkLimit workLimit;
  private final SeededNumbers random;
  private long visited;

  /** The places of all elements, ascending; empty until {@link #seek} needs them. */
  private long[] places = {};

  /** {@code object} must not be empty. */
  RandomElements(FoundObject object, long seed, WorkLimit workLimit) {
    this.object = object;
    this.workLimit = workLimit;
    this.random = new SeededNumbers(seed);
  }

  /** An element's name and value. */
  public record Element(Bytes name, Bytes value) {}

  /** Chooses {@code count} elements, possibly with repetitions. */
  List<Element> any(long count) {
    List<Element> chosen = new ArrayList<>();
    int together = together(count);
    while (chosen.size() < count) {
      walk((int) Math.min(together, count - chosen.size()), chosen);
    }
    return chosen;
  }

  /** Chooses {@code count} distinct elements; all if there are fewer. */
  List<Element> different(long count) {
    if (count <= object.size() / 2) {
      return List.copyOf(some(count).values());
    }
    // Most elements are wanted, so it is faster to choose those to leave out.
    Map<Bytes, Element> left = some(Math.max(0, object.size() - count));
    List<Element> chosen = new ArrayList<>();
    try (Elements all = object.all()) {
      while (all.next()) {
        workLimit.look();
        if (!left.containsKey(all.name())) {
          chosen.add(taken(all));
        }
      }
    }
    return chosen;
  }

  private Map<Bytes, Element> some(long count) {
    Map<Bytes, Element> chosen = new LinkedHashMap<>();
    int together = together(count);
    while (chosen.size() < count) {
      List<Element> found = new ArrayList<>();
      walk((int) Math.min(together, count - chosen.size()), found);
      found.forEach(element -> chosen.put(element.name(), element));
    }
    return chosen;
  }

  private static int together(long count) {
    return (int) Math.min(PASSED_MAX, 1 + count / WALKS_MAX);
  }

  /** Takes {@code count} elements from a random position, wrapping around at the end. */
  private void walk(int count, List<Element> taken) {
    // Walks also cross expired fields. Once they have cost a whole pass, one more is cheaper.
    if (visited >= object.size() && object.expiredFields() > object.size()) {
      for (int i = 0; i < count; i++) {
        seek(taken);
      }
      return;
    }
    int passed = random.below((int) Math.min(object.size(), PASSED_MAX));
    long place = random.next() >>> Short.SIZE;
    int end = taken.size() + count;
    int left = walk(place, passed, end, taken);
    while (taken.size() < end) {
      int before = left + end - taken.size();
      left = walk(0, left, end, taken);
      if (left + end - taken.size() == before) {
        // The head counts elements that are missing: the rows were read at different times.
        throw new RefusedException(RedisErrors.LONG);
      }
    }
  }

  /** Takes one random element without crossing expired fields. */
  private void seek(List<Element> taken) {
    if (places.length == 0) {
      places = readPlaces();
    }
    int chosen = random.below(places.length);
    int first = chosen;
    while (first > 0 && places[first - 1] == places[chosen]) {
      first--;
    }
    // Charged apart, so that the call ends even if the element has vanished.
    workLimit.look();
    walk(places[chosen], chosen - first, taken.size() + 1, taken);
  }

  private long[] readPlaces() {
    long[] all = new long[(int) object.size()];
    try (Elements elements = object.from(0)) {
      for (int i = 0; i < all.length && elements.next(); i++) {
        workLimit.look();
        all[i] = elements.place();
      }
    }
    return all;
  }

  /** Returns how many elements remain to be skipped. */
  private int walk(long place, int passed, int end, List<Element> taken) {
    int left = passed;
    try (Elements elements = object.first(place, passed + end - taken.size())) {
      while (taken.size() < end && elements.next()) {
        workLimit.look();
        visited++;
        if (left > 0) {
          left--;
        } else {
          taken.add(taken(elements));
        }
      }
    }
    return left;
  }

  private Element taken(Elements elements) {
    Element element = new Element(elements.name(), elements.value());
    workLimit.take(element.name());
    workLimit.take(element.value());
    return element;
  }
}
