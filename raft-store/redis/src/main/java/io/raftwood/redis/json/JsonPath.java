package io.raftwood.redis.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.redis.RedisSyntaxException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * A path of RedisJSON, which selects values of a document.
 *
 * @param legacy whether it does not begin with {@code $}, so that replies have one value
 */
public record JsonPath(Bytes written, boolean legacy, List<Segment> segments) {
  /** What a command without a path means. */
  public static final JsonPath ROOT = new JsonPath(Bytes.of('.'), true, List.of());

  /** How many values a path may hold at a time: those of one segment, and of the one before. */
  public static final int MATCHES_MAX = 500_000;

  /** A match on the heap, with its edit and its part of the reply. */
  private static final int MATCH_BYTES = 200;

  private static final int STEPS_PER_MATCH = 8;

  /**
   * One step of a path.
   *
   * @param descends whether the selectors also apply to all that is within a value
   */
  record Segment(boolean descends, List<Selector> selectors) {
    /** Whether it selects one child at most. */
    boolean isStatic() {
      return !descends
          && selectors.size() == 1
          && (selectors.get(0) instanceof Selector.Name
              || selectors.get(0) instanceof Selector.Index);
    }
  }

  /** Parses {@code path} as at this feature level; {@code steps} is told the work. */
  public static JsonPath parse(Bytes path, int level, LongConsumer steps) {
    return PathParser.parse(path, level, steps);
  }

  /** Whether {@code path} does not begin with {@code $} as the root. */
  public static boolean isLegacy(Bytes path) {
    return path.isEmpty()
        || path.at(0) != '$'
        || path.length() > 1 && path.at(1) != '.' && path.at(1) != '[';
  }

  public boolean isRoot() {
    return segments.isEmpty();
  }

  /** Whether it has only names and indexes, and so selects one value at most. */
  public boolean isStatic() {
    return segments.stream().allMatch(Segment::isStatic);
  }

  /** The name, with its quotes, that a static path ends with. */
  public Optional<Bytes> lastName() {
    return !isRoot() && segments.getLast().selectors.get(0) instanceof Selector.Name name
        ? Optional.of(name.quoted())
        : Optional.empty();
  }

  /** This path without its last segment. */
  public JsonPath parent() {
    return new JsonPath(written, legacy, segments.subList(0, segments.size() - 1));
  }

  /** The values that it selects; one may come several times. */
  public List<JsonValue> select(JsonValue root) {
    return new Search(root).select(segments, root);
  }

  /** Like {@link #select}, with each value once, for a change. */
  public List<JsonValue> selectDistinct(JsonValue root) {
    List<JsonValue> matches = select(root);
    if (matches.size() < 2) {
      return matches;
    }
    root.steps.accept(root.text.length / Long.SIZE);
    BitSet seen = new BitSet();
    List<JsonValue> distinct = new ArrayList<>();
    for (JsonValue match : matches) {
      if (!seen.get(match.start)) {
        seen.set(match.start);
        distinct.add(match);
      }
    }
    return distinct;
  }

  /** One evaluation of a path, with those of its filters. */
  static final class Search {
    private final JsonValue root;
    private final Map<Integer, List<JsonValue>> probedFromRoot = new HashMap<>();
    private int held;

    /** How many of the values that are held stay in {@link #probedFromRoot}. */
    private int kept;

    private Search(JsonValue root) {
      this.root = root;
    }

    private List<JsonValue> select(List<Segment> segments, JsonValue from) {
      List<JsonValue> matches = List.of(from);
      held++;
      for (int i = 0; i < segments.size() && !matches.isEmpty(); i++) {
        Segment segment = segments.get(i);
        List<JsonValue> next = new ArrayList<>();
        for (JsonValue match : matches) {
          if (segment.descends) {
            match.forEachContainer(inner -> selectChildren(segment, inner, next));
          } else {
            selectChildren(segment, match, next);
          }
        }
        held -= matches.size();
        matches = next;
      }
      return matches;
    }

    private void selectChildren(Segment segment, JsonValue parent, List<JsonValue> matches) {
      root.steps.accept((long) STEPS_PER_MATCH * segment.selectors.size());
      for (Selector selector : segment.selectors) {
        selector.select(parent, this, child -> matches.add(hold(child)));
      }
    }

    private JsonValue hold(JsonValue match) {
      root.steps.accept(STEPS_PER_MATCH);
      MemoryMeter.use(MATCH_BYTES);
      if (++held > MATCHES_MAX) {
        throw RedisSyntaxException.of("the path matches more than " + MATCHES_MAX + " values");
      }
      return match;
    }

    /**
     * A {@link #probe} that is the same for all children; it stands at {@code place} in the path.
     */
    List<JsonValue> probeRoot(int place, List<Segment> segments, boolean all) {
      if (!probedFromRoot.containsKey(place)) {
        List<JsonValue> matches = probe(segments, root, all);
        kept += all ? matches.size() : 0;
        probedFromRoot.put(place, matches);
      }
      return probedFromRoot.get(place);
    }

    /** What a path of a filter selects: {@code all} values, which stay held, or the first two. */
    List<JsonValue> probe(List<Segment> segments, JsonValue from, boolean all) {
      root.steps.accept(2L * STEPS_PER_MATCH);
      if (all) {
        return select(segments, from);
      }
      List<JsonValue> matches = releasing(() -> select(segments, from));
      return matches.size() > 2 ? List.of(matches.get(0), matches.get(1)) : matches;
    }

    /** Does {@code work}, and then releases the values that it has held but not kept. */
    <T> T releasing(Supplier<T> work) {
      long mark = MemoryMeter.mark();
      int heldBefore = held;
      int keptBefore = kept;
      T result = work.get();
      held = heldBefore + kept - keptBefore;
      MemoryMeter.reset(mark + (long) MATCH_BYTES * (kept - keptBefore));
      return result;
    }
  }
}
