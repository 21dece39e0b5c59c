package io.raftwood.redis.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.document.JsonParser;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.RedisSyntaxException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A target for Jazzer: a document, a tab, and a path. A refusal or the end of the steps is a proper
 * end; any other exception is a bug, and so is an edit that leaves no JSON.
 */
public final class JsonFuzzTarget {
  static final List<String> SAMPLES =
      List.of(
          "{\"a\": [1, -2.5e3, true, null, {}], \"b\": \"\\u00e9\\ud83d\\ude00\\n\", \"a\": [0]}\t$..*",
          "[{\"n\":1,\"s\":\"x\"},{\"n\":2.0,\"t\":[[]]}]\t$[?(@.n >= 1 && (@.s == 'x' || @.t != $[0]))].n",
          "{\"first-write\":{\"x\":[1,2,3,4]}}\t.first-write['x',\"y\"][-3:9:2]");

  private static final JsonFormat PRETTY =
      new JsonFormat(Bytes.of('\t'), Bytes.of('\n'), Bytes.of(' '));

  private JsonFuzzTarget() {}

  public static void fuzzerTestOneInput(byte[] input) {
    completes(input);
  }

  /** Whether the input was used without a refusal. */
  static boolean completes(byte[] input) {
    Bytes all = Bytes.wrap(input);
    int tab =
        IntStream.range(0, input.length).filter(at -> input[at] == '\t').findFirst().orElse(0);
    long[] spent = {0};
    LongConsumer steps =
        more -> {
          spent[0] += more;
          if (spent[0] > 5_000_000) {
            throw RedisSyntaxException.of("too much work");
          }
        };
    try {
      JsonPath path =
          JsonPath.parse(all.slice(Math.min(tab + 1, input.length)), FeatureLevel.NEWEST, steps);
      use(JsonValue.parse(all.slice(0, tab), steps), path);
      return true;
    } catch (RedisSyntaxException e) {
      return false;
    }
  }

  private static void use(JsonValue root, JsonPath path) {
    requireStoredAs(root.text(), PRETTY.format(root, length -> {}));
    JsonEdit removal = new JsonEdit(root);
    JsonEdit change = new JsonEdit(root);
    for (JsonValue match : path.selectDistinct(root)) {
      if (!new JsonOrder(FeatureLevel.NEWEST)
          .areEqual(match, JsonValue.of(match.text(), root.steps), true)) {
        throw new AssertionError("a value differs from itself");
      }
      if (!path.isRoot()) {
        removal.remove(match);
      }
      change.replace(
          match,
          JsonEdit.Fragment.of(
              match.kind() == JsonValue.Kind.NUMBER
                  ? JsonArithmetic.MULTIPLY.apply(match, match, FeatureLevel.NEWEST)
                  : JsonMerge.merged(Optional.of(root), match)));
    }
    JsonEdit merge = new JsonEdit(root);
    JsonMerge.mergeEach(merge, path.selectDistinct(root), root);
    Stream.of(removal.result(), change.result(), merge.result())
        .forEach(text -> requireStoredAs(text, text));
  }

  private static void requireStoredAs(Bytes stored, Bytes text) {
    if (!JsonParser.compact(text, steps -> {}).equals(stored)) {
      throw new AssertionError(text + " is not stored as " + stored);
    }
  }

  /** Writes a first corpus into the directory. */
  public static void main(String[] arguments) throws IOException {
    Path directory = Files.createDirectories(Path.of(arguments[0]));
    for (int i = 0; i < SAMPLES.size(); i++) {
      Files.writeString(directory.resolve("sample" + i), SAMPLES.get(i));
    }
  }
}
