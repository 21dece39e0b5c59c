package io.raftwood.redis.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A JSON value as a plain, mutable tree: the model for edits. Strings keep their escapes. */
final class JsonTree {
  static final List<String> NAMES = List.of("a", "b", "c", "\\\"]");

  private static final List<Object> SCALARS =
      List.of(0L, -7L, 9007199254740993L, true, false, "null", "\"\"", "\"é,\\\\\"", "\"[{\\\"\"");

  /** Null in a container. */
  Object scalar;

  Map<String, JsonTree> members;
  List<JsonTree> elements;

  /** A value, and the container that it is in. */
  record Match(JsonTree parent, JsonTree value) {}

  static JsonTree random(SplittableRandom random, int depth) {
    JsonTree tree = new JsonTree();
    switch (depth == 0 ? 0 : random.nextInt(5)) {
      case 0 -> tree.scalar = SCALARS.get(random.nextInt(SCALARS.size()));
      case 1, 2 -> {
        tree.elements = new ArrayList<>();
        for (int left = random.nextInt(5); left > 0; left--) {
          tree.elements.add(random(random, depth - 1));
        }
      }
      default -> {
        tree.members = new LinkedHashMap<>();
        for (int left = random.nextInt(5); left > 0; left--) {
          tree.members.put(NAMES.get(random.nextInt(NAMES.size())), random(random, depth - 1));
        }
      }
    }
    return tree;
  }

  /** Makes this a deep copy of {@code other}. */
  JsonTree become(JsonTree other) {
    scalar = other.scalar;
    members = other.members == null ? null : new LinkedHashMap<>(other.members);
    elements = other.elements == null ? null : new ArrayList<>(other.elements);
    if (members != null) {
      members.replaceAll((name, member) -> member.copy());
    } else if (elements != null) {
      elements.replaceAll(JsonTree::copy);
    }
    return this;
  }

  JsonTree copy() {
    return new JsonTree().become(this);
  }

  Collection<JsonTree> children() {
    return members != null ? members.values() : elements != null ? elements : new ArrayList<>();
  }

  /** This value and all within it, in the order of the text. */
  Stream<JsonTree> all() {
    return Stream.concat(Stream.of(this), children().stream().flatMap(JsonTree::all));
  }

  /** For this value and all within it, outer ones first: how to find what is in its place later. */
  void addWays(Supplier<Optional<JsonTree>> way, Map<JsonTree, Supplier<Optional<JsonTree>>> ways) {
    ways.put(this, way);
    if (members != null) {
      members.forEach((name, member) ->
          member.addWays(() -> way.get().map(now -> now.members).map(all -> all.get(name)), ways));
    }
    for (int i = 0; elements != null && i < elements.size(); i++) {
      int index = i;
      elements
          .get(i)
          .addWays(
              () ->
                  way.get()
                      .map(now -> now.elements)
                      .flatMap(all -> all.stream().skip(index).findFirst()),
              ways);
    }
  }

  void merge(JsonTree patch) {
    if (patch.members == null) {
      become(patch);
      return;
    }
    if (members == null) {
      scalar = null;
      elements = null;
      members = new LinkedHashMap<>();
    }
    patch.members.forEach((name, change) -> {
      if ("null".equals(change.scalar)) {
        members.remove(name);
      } else {
        members.computeIfAbsent(name, absent -> new JsonTree()).merge(change);
      }
    });
  }

  @Override
  public String toString() {
    if (members != null) {
      return members.entrySet().stream()
          .map(member -> "\"" + member.getKey() + "\":" + member.getValue())
          .collect(Collectors.joining(",", "{", "}"));
    }
    return elements == null ? scalar.toString() : text(elements.stream());
  }

  static String text(Stream<JsonTree> values) {
    return values.map(JsonTree::toString).collect(Collectors.joining(",", "[", "]"));
  }
}
