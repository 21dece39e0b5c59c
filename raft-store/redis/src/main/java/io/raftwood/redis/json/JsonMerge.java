package io.raftwood.redis.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.json.JsonValue.Kind;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;

/** The merge patch of RFC 7396. Members keep their places, and new ones go to the end. */
public final class JsonMerge {
  /** A member of the patch on the heap, while its object is merged. */
  private static final int MEMBER_BYTES = 160;

  private static final int STEPS_PER_MEMBER = 32;

  private final JsonOutput out = new JsonOutput(JsonEdit::requireFitting);
  private int members;

  private JsonMerge() {}

  /** What {@code patch} makes of {@code target}, or of nothing. */
  public static JsonValue merged(Optional<JsonValue> target, JsonValue patch) {
    JsonMerge merge = new JsonMerge();
    merge.write(target, patch);
    return JsonValue.of(merge.out.toBytes(), patch.steps);
  }

  /**
   * Merges {@code patch} into each match, from the outside in: a match within another one gets it
   * too, if it is still there.
   */
  public static void mergeEach(JsonEdit edit, List<JsonValue> matches, JsonValue patch) {
    NavigableMap<Integer, JsonValue> byStart = new TreeMap<>();
    matches.forEach(match -> byStart.put(match.start, match));
    int end = 0;
    for (JsonValue match : byStart.values()) {
      if (match.start >= end) {
        end = match.end();
        JsonMerge merge = new JsonMerge();
        merge.writeNested(match, match, byStart.navigableKeySet(), patch, 0);
        edit.replace(match, JsonEdit.Fragment.of(JsonValue.of(merge.out.toBytes(), patch.steps)));
      }
    }
  }

  /**
   * {@code now} is what the merges around it have made of {@code old}. Each of them keeps its
   * result until all within it is written; they have {@code heldBytes} together.
   */
  private void writeNested(
      JsonValue old, JsonValue now, NavigableSet<Integer> matches, JsonValue patch, int heldBytes) {
    boolean isMatch = matches.contains(old.start);
    JsonValue next = isMatch ? merged(Optional.of(now), patch) : now;
    if (next.kind() != old.kind() || !hasAny(matches, old.start + 1, old.end())) {
      out.value(next);
      return;
    }
    int held = heldBytes + (isMatch ? next.text.length : 0);
    if (held > JsonEdit.DOCUMENT_BYTES_MAX) {
      throw RedisSyntaxException.of(
          "matches within each other have at most "
              + JsonEdit.DOCUMENT_BYTES_MAX
              + " bytes together");
    }
    boolean isObject = old.kind() == Kind.OBJECT;
    Map<Bytes, JsonValue> withMatches = childrenWithMatches(old, matches);
    out.add(isObject ? '{' : '[');
    int index = 0;
    for (JsonValue child : next) {
      patch.steps.accept(STEPS_PER_MEMBER);
      Bytes label = label(child, index++);
      out.separate();
      if (isObject) {
        out.add(label).add(':');
      }
      if (withMatches.containsKey(label)) {
        writeNested(withMatches.get(label), child, matches, patch, held);
      } else {
        out.value(child);
      }
    }
    out.add(isObject ? '}' : ']');
  }

  private static Map<Bytes, JsonValue> childrenWithMatches(
      JsonValue old, NavigableSet<Integer> matches) {
    Map<Bytes, JsonValue> withMatches = new HashMap<>();
    int index = 0;
    for (JsonValue child : old) {
      old.steps.accept(STEPS_PER_MEMBER);
      if (hasAny(matches, child.start, child.end())) {
        MemoryMeter.use((long) MEMBER_BYTES + child.start - child.nameStart);
        withMatches.put(label(child, index), child);
      }
      index++;
    }
    return withMatches;
  }

  private static boolean hasAny(NavigableSet<Integer> starts, int from, int to) {
    Integer first = starts.ceiling(from);
    return first != null && first < to;
  }

  /** What tells a child from its siblings. */
  private static Bytes label(JsonValue child, int index) {
    return child.isElement() ? Bytes.utf8(Integer.toString(index)) : child.quotedName();
  }

  private void write(Optional<JsonValue> target, JsonValue patch) {
    if (patch.kind() != Kind.OBJECT) {
      out.value(patch);
      return;
    }
    Map<Bytes, JsonValue> changes = changes(patch);
    out.add('{');
    target
        .filter(old -> old.kind() == Kind.OBJECT)
        .ifPresent(old -> old.forEach(member -> keepOrChange(member, changes)));
    changes.forEach((name, change) -> change(name, Optional.empty(), change));
    out.add('}');
  }

  private Map<Bytes, JsonValue> changes(JsonValue patch) {
    Map<Bytes, JsonValue> changes = new LinkedHashMap<>();
    for (JsonValue member : patch) {
      if (++members > JsonPath.MATCHES_MAX) {
        throw RedisSyntaxException.of("a patch has at most " + JsonPath.MATCHES_MAX + " members");
      }
      patch.steps.accept(STEPS_PER_MEMBER);
      MemoryMeter.use((long) MEMBER_BYTES + member.start - member.nameStart);
      changes.put(member.quotedName(), member);
    }
    return changes;
  }

  private void keepOrChange(JsonValue member, Map<Bytes, JsonValue> changes) {
    Bytes name = member.quotedName();
    JsonValue change = changes.remove(name);
    if (change == null) {
      out.separate().add(name).add(':').value(member);
    } else {
      change(name, Optional.of(member), change);
    }
  }

  private void change(Bytes name, Optional<JsonValue> old, JsonValue change) {
    if (change.kind() != Kind.NULL) {
      out.separate().add(name).add(':');
      write(old, change);
    }
  }
}
