package io.raftwood.redis.json;

import io.raftwood.bytes.Bytes;
import java.util.Iterator;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** Selects children of a value. */
sealed interface Selector {
  void select(JsonValue parent, JsonPath.Search search, Consumer<JsonValue> matches);

  /** The member with this name, in its stored form. */
  record Name(Bytes quoted) implements Selector {
    @Override
    public void select(JsonValue parent, JsonPath.Search search, Consumer<JsonValue> matches) {
      parent.member(quoted).ifPresent(matches);
    }
  }

  /** An element; a negative index counts from the end. */
  record Index(long index) implements Selector {
    @Override
    public void select(JsonValue parent, JsonPath.Search search, Consumer<JsonValue> matches) {
      if (parent.kind() == JsonValue.Kind.ARRAY) {
        parent.child(index < 0 ? index + parent.size() : index).ifPresent(matches);
      }
    }
  }

  /** Elements up to and without {@code to}; negative bounds count from the end. */
  record Slice(long from, long to, long step) implements Selector {
    @Override
    public void select(JsonValue parent, JsonPath.Search search, Consumer<JsonValue> matches) {
      if (parent.kind() != JsonValue.Kind.ARRAY) {
        return;
      }
      long size = from < 0 || to < 0 ? parent.size() : 0;
      long first = from < 0 ? Math.max(0, from + size) : from;
      long end = to < 0 ? to + size : to;
      Iterator<JsonValue> elements = parent.iterator();
      for (long index = 0; index < end && elements.hasNext(); index++) {
        JsonValue element = elements.next();
        if (index >= first && (index - first) % step == 0) {
          matches.accept(element);
        }
      }
    }
  }

  /** The elements or members that pass a test; a wildcard has one that all pass. */
  record Filter(BiPredicate<JsonValue, JsonPath.Search> test) implements Selector {
    static final Filter ALL = new Filter((child, search) -> true);

    @Override
    public void select(JsonValue parent, JsonPath.Search search, Consumer<JsonValue> matches) {
      for (JsonValue child : parent) {
        if (test.test(child, search)) {
          matches.accept(child);
        }
      }
    }
  }
}
