package io.raftwood.redis.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.document.JsonParser;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.Seeds;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.RedisReply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is no JSON, or exceeds a limit, is refused and changes nothing. */
class JsonLimitsTest {
  private static final String SMALL = "{\"n\":9223372036854775807,\"a\":[1e308]}";

  private final InMemoryRedis redis = new InMemoryRedis();

  private String refusal(String... call) {
    RedisReply before = redis.call("json.get", "k");
    RedisReply reply = redis.call(call);
    assertThat(redis.call("json.get", "k").equals(before)).as("unchanged").isTrue();
    return ((RedisReply.Error) reply).message();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{'a':1}",
        "[1,]",
        "[01]",
        "1.",
        "-",
        "+1",
        "1e999",
        "nul",
        "1 2",
        "{\"a\"}",
        "\"\\ud800\"",
        "\"\\x\"",
        "\"\n\"",
        "NaN"
      })
  void onlyJsonIsStored(String text) {
    assertThat(refusal("json.set", "k", "$", text)).startsWith("invalid JSON: ");
  }

  @Test
  void editsKeepTheLimits() {
    redis.call("json.set", "k", "$", SMALL);
    String deep = "[".repeat(JsonParser.DEPTH_MAX) + "]".repeat(JsonParser.DEPTH_MAX);

    assertThat(redis.call("json.set", "deep", "$", deep)).isEqualTo(RedisReply.OK);
    assertThat(refusal("json.set", "k", "$", "[" + deep + "]")).contains("128 deep");
    assertThat(refusal("json.set", "k", "$.a", deep)).contains("128 deep");
    assertThat(refusal("json.numincrby", "k", "$.n", "1")).contains("overflow");
    assertThat(refusal("json.nummultby", "k", "$..*", "10.0")).contains("not a finite number");
    assertThat(refusal("json.get", "k", "$[?(@ =~ 'a')]")).contains("not supported");
    assertThat(refusal("json.mset", "k", "$", "1", "absent", "$.a", "1")).contains("at the root");
    assertThat(refusal("json.set", "k", "$.*", "\"" + "x".repeat(17 << 20) + "\""))
        .contains("at most 33554431 bytes");
  }

  @Test
  void theWorstPathsOnTheLargestDocumentEndAtALimit() {
    String tower = "[".repeat(JsonParser.DEPTH_MAX - 1) + "]".repeat(JsonParser.DEPTH_MAX - 1);
    int towers = JsonEdit.DOCUMENT_BYTES_MAX / (tower.length() + 1) - 1;
    assertThat(redis.call("json.set", "k", "$", "[" + (tower + ",").repeat(towers) + "0]"))
        .isEqualTo(RedisReply.OK);

    assertThat(refusal("json.del", "k", "$..[?(@..x == $..y)]")).contains("work limit");
    assertThat(refusal("json.get", "k", "$..*..*")).contains("more than 500000 values");
  }

  @Test
  void aMergeHoldsFewCopiesOfMatchesWithinEachOther() {
    String tower =
        "{\"a\":".repeat(20) + "{\"s\":\"" + "x".repeat(1 << 20) + "\"}" + "}".repeat(20);
    redis.call("json.set", "k", "$", "{\"a\":{\"l\":[" + tower + "," + tower + "]}}");
    assertThat(redis.call("json.merge", "k", "$..a", "{\"n\":1}")).isEqualTo(RedisReply.OK);

    redis.call("json.set", "k", "$", "{\"a\":".repeat(20) + tower + "}".repeat(20));
    assertThat(refusal("json.merge", "k", "$..a", "{\"n\":1}"))
        .isEqualTo("matches within each other have at most 33554431 bytes together");
  }

  @Test
  void aFilterLooksForAPathFromTheRootOnce() {
    redis.call("json.set", "k", "$", "{\"a\":[" + "1,".repeat(30_000) + "3],\"most\":2}");
    redis.call("json.set", "other", "$", "{\"a\":[1,3],\"most\":0}");

    assertThat(redis.call("json.mget", "k", "other", "$.a[?(@ > $.most)]"))
        .isEqualTo(
            new RedisReply.Array(
                List.of(
                    new RedisReply.Bulk(Bytes.utf8("[3]")),
                    new RedisReply.Bulk(Bytes.utf8("[1,3]")))));
  }

  @Test
  void whiteSpaceAndLiteralsArePaidForEachTime() {
    long[] steps = {0};
    Bytes wide = Bytes.utf8(" ".repeat(8000));
    JsonValue root =
        JsonValue.of(
            Bytes.utf8("[" + "{\"a\":1},".repeat(99) + "{\"a\":1}]"), more -> steps[0] += more);
    JsonPath path =
        JsonPath.parse(
            Bytes.utf8("$[?('%1$s'=='%1$s')]".formatted(wide.toUtf8())),
            FeatureLevel.NEWEST,
            root.steps);

    assertThat(
            Stream.<Runnable>of(
                () -> new JsonFormat(wide, Bytes.EMPTY, Bytes.EMPTY).format(root, length -> {}),
                () -> new JsonFormat(Bytes.EMPTY, wide, Bytes.EMPTY).format(root, length -> {}),
                () -> new JsonFormat(Bytes.EMPTY, Bytes.EMPTY, wide).format(root, length -> {}),
                () -> path.select(root)))
        .allSatisfy(work -> {
          steps[0] = 0;
          work.run();
          assertThat(steps[0]).isGreaterThan(100L * wide.length() / Long.BYTES);
        });
  }

  @Test
  void damagedInputIsOnlyRefused() {
    SplittableRandom random = new SplittableRandom(Seeds.chosen());
    List<String> samples = JsonFuzzTarget.SAMPLES;
    int completed = 0;
    for (int round = 0; round < 30_000; round++) {
      byte[] input = samples.get(round % samples.size()).getBytes(StandardCharsets.UTF_8);
      for (int left = round % 4; left > 0; left--) {
        input[random.nextInt(input.length)] = input[random.nextInt(input.length)];
      }
      completed += JsonFuzzTarget.completes(input) ? 1 : 0;
    }
    assertThat(completed).isBetween(7_500, 25_000);
  }
}
