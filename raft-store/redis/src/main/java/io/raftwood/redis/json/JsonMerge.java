package io.raftwood.redis.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.json.JsonValue.Kind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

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
