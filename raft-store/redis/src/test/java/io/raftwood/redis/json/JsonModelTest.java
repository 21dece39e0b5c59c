package io.raftwood.redis.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.Seeds;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.json.JsonTree.Match;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Random edits at random paths leave the text that a {@link JsonTree} has. */
class JsonModelTest {
  private static final int STEPS = Integer.getInteger("raftwood.redis.calls", 4000);

  private final SplittableRandom random = new SplittableRandom(Seeds.chosen());
  private final InMemoryRedis redis = new InMemoryRedis();
  private JsonTree root;
  private String path;
  private List<Match> matches;

  @Test
  void editsAgreeWithATree() {
    int changes = 0;
    for (int step = 0; step < STEPS; step++) {
      if (step % 10 == 0 || root.children().isEmpty()) {
        root = JsonTree.random(random, 4);
        redis.call("json.set", "k", "$", root.toString().replace(":", " :\n"));
      }
      String before = root.toString();
      choosePath();
      assertThat(get(path))
          .as("%s of %s", path, before)
          .isEqualTo(JsonTree.text(matches.stream().map(Match::value)));
      String call = edit();
      boolean gone = call.startsWith("del") && !matches.isEmpty() && root.children().isEmpty();
      assertThat(get("."))
          .as("%s at %s of %s", call, path, before)
          .isEqualTo(gone ? "" : root.toString());
      changes += before.equals(root.toString()) ? 0 : 1;
    }
    assertThat(changes).isGreaterThan(STEPS / 10);
  }

  private String get(String at) {
    return redis.call("json.get", "k", at) instanceof RedisReply.Bulk text
        ? text.value().toUtf8()
        : "";
  }

  private void choosePath() {
    path = "$";
    matches = List.of(new Match(null, root));
    for (int left = random.nextInt(1, 3); left > 0; left--) {
      boolean descends = random.nextInt(3) == 0;
      path += descends ? ".." : "";
      Function<JsonTree, Stream<JsonTree>> selector = chooseSelector();
      matches =
          matches.stream()
              .flatMap(match -> descends ? match.value().all() : Stream.of(match.value()))
              .flatMap(parent -> selector.apply(parent).map(child -> new Match(parent, child)))
              .toList();
    }
  }

  private Function<JsonTree, Stream<JsonTree>> chooseSelector() {
    String name = JsonTree.NAMES.get(random.nextInt(JsonTree.NAMES.size()));
    int one = random.nextInt(-3, 3);
    int other = random.nextInt(-3, 5);
    switch (random.nextInt(6)) {
      case 0, 1 -> {
        path += "[\"" + name + "\"]";
        return parent ->
            Stream.ofNullable(parent.members == null ? null : parent.members.get(name));
      }
      case 2 -> {
        path += "[" + one + "," + other + "]";
        return parent ->
            Stream.of(one, other).flatMap(at -> slice(parent, at, at == -1 ? 99 : at + 1));
      }
      case 3 -> {
        path += "[" + one + ":" + other + "]";
        return parent -> slice(parent, one, other);
      }
      case 4 -> {
        path += "[?(@ < 1 || @ == true)]";
        return parent ->
            parent.children().stream()
                .filter(child ->
                    child.scalar instanceof Long number
                        ? number < 1
                        : Boolean.TRUE.equals(child.scalar));
      }
      default -> {
        path += "[*]";
        return parent -> parent.children().stream();
      }
    }
  }

  private static Stream<JsonTree> slice(JsonTree parent, int from, int to) {
    int size = parent.elements == null ? 0 : parent.elements.size();
    return IntStream.range(0, size)
        .filter(at -> at >= (from < 0 ? from + size : from) && at < (to < 0 ? to + size : to))
        .mapToObj(at -> parent.elements.get(at));
  }

  private String edit() {
    JsonTree value = JsonTree.random(random, 2);
    String text = value.toString();
    int index = random.nextInt(-3, 4);
    return switch (random.nextInt(10)) {
      case 0 -> send(tree -> tree.become(value), "set", text, "xx");
      case 1 -> merge(value);
      case 2 -> {
        matches.forEach(match -> match.parent().children().remove(match.value()));
        yield send(tree -> {}, "del");
      }
      case 3 -> send(JsonModelTest::clear, "clear");
      case 4 -> send(arrays(list -> list.add(value.copy())), "arrappend", text);
      case 5 -> send(arrays(list -> list.add(0, value.copy())), "arrinsert", "0", text);
      case 6 -> send(arrays(list -> pop(list, index)), "arrpop", "" + index);
      case 7 -> send(arrays(JsonModelTest::trim), "arrtrim", "1", "2");
      default -> editScalars();
    };
  }

  private String editScalars() {
    return switch (random.nextInt(3)) {
      case 0 ->
          send(scalars(old -> old instanceof Long number ? number + 2 : old), "numincrby", "2");
      case 1 -> send(scalars(old -> old instanceof Boolean flag ? !flag : old), "toggle");
      default ->
          send(
              scalars(old ->
                  old instanceof String text && text.endsWith("\"")
                      ? text.substring(0, text.length() - 1) + "\\n\""
                      : old),
              "strappend",
              "\"\\u000a\"");
    };
  }

  /** Each match is looked for again after those around it. No match would create a member. */
  private String merge(JsonTree patch) {
    if (matches.isEmpty()) {
      return "nothing";
    }
    Map<JsonTree, Supplier<Optional<JsonTree>>> ways = new LinkedHashMap<>();
    root.addWays(() -> Optional.of(root), ways);
    ways.keySet().retainAll(matches.stream().map(Match::value).toList());
    ways.values().forEach(way -> way.get().ifPresent(tree -> tree.merge(patch)));
    return send(tree -> {}, "merge", patch.toString());
  }

  private static void clear(JsonTree tree) {
    tree.children().clear();
    tree.scalar = tree.scalar instanceof Long ? Long.valueOf(0) : tree.scalar;
  }

  private static void pop(List<JsonTree> list, int index) {
    if (!list.isEmpty()) {
      list.remove(index < 0 ? Math.max(0, index + list.size()) : Math.min(index, list.size() - 1));
    }
  }

  private static void trim(List<JsonTree> list) {
    list.retainAll(list.stream().skip(1).limit(2).toList());
  }

  private static Consumer<JsonTree> arrays(Consumer<List<JsonTree>> change) {
    return tree -> Optional.ofNullable(tree.elements).ifPresent(change);
  }

  private static Consumer<JsonTree> scalars(UnaryOperator<Object> change) {
    return tree -> tree.scalar = change.apply(tree.scalar);
  }

  private String send(Consumer<JsonTree> change, String verb, String... arguments) {
    matches.stream().map(Match::value).distinct().forEach(change);
    String[] call =
        Stream.concat(Stream.of("json." + verb, "k", path), Stream.of(arguments))
            .toArray(String[]::new);
    assertThat(redis.call(call)).as(String.join(" ", call)).isNotInstanceOf(RedisReply.Error.class);
    return verb + " " + String.join(" ", arguments);
  }
}
