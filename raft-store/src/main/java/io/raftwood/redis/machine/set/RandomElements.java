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
 * Chooses elements of an object: all replicas the same ones, if they are given the same seed. For
 * one call.
 */
public final class RandomElements {
  /**
   * Elements stand at random places, so some have more free places before them than others. To pass
   * over some makes that even; in small objects all are equally likely.
   */
  private static final int PASSED_MAX = 64;

  /** Who wants more elements gets some that stand next to each other. */
  private static final int WALKS_MAX = 1000;

  private final FoundObject object;
  private final WorkLimit effort;
  private final SeededNumbers random;

  /** Of {@code object}, which has an element at least. */
  RandomElements(FoundObject object, long seed, WorkLimit effort) {
    this.object = object;
    this.effort = effort;
    this.random = new SeededNumbers(seed);
  }

  /** An element with what belongs to it. */
  public record Element(Bytes name, Bytes value) {}

  /** So many elements, from 0, some of which may be the same. */
  List<Element> any(long count) {
    List<Element> chosen = new ArrayList<>();
    int together = together(count);
    while (chosen.size() < count) {
      walk((int) Math.min(together, count - chosen.size()), chosen);
    }
    return chosen;
  }

  /** So many different elements, from 0; all if there are fewer. */
  List<Element> different(long count) {
    if (count <= object.size() / 2) {
      return List.copyOf(some(count).values());
    }
    // Few are left out: they are sooner chosen than the others.
    Map<Bytes, Element> left = some(Math.max(0, object.size() - count));
    List<Element> chosen = new ArrayList<>();
    try (Elements all = object.all()) {
      while (all.next()) {
        effort.look();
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

  /** Takes {@code count} elements behind a random one; behind the last one comes the first. */
  private void walk(int count, List<Element> taken) {
    int passed = random.below((int) Math.min(object.size(), PASSED_MAX));
    long place = random.next() >>> Short.SIZE;
    int end = taken.size() + count;
    int left = walk(place, passed, end, taken);
    while (taken.size() < end) {
      int before = left + end - taken.size();
      left = walk(0, left, end, taken);
      if (left + end - taken.size() == before) {
        // There are no elements, though the head says so: these are rows of different moments.
        throw new RefusedException(RedisErrors.LONG);
      }
    }
  }

  /** How many are still to be passed over when the last element was reached. */
  private int walk(long place, int passed, int end, List<Element> taken) {
    int left = passed;
    try (Elements elements = object.first(place, passed + end - taken.size())) {
      while (taken.size() < end && elements.next()) {
        effort.look();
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
    effort.take(element.name());
    effort.take(element.value());
    return element;
  }
}
