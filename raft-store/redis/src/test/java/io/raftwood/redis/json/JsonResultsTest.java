package io.raftwood.redis.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.RedisReply;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The results of RedisJSON 8.8, and those that a log of release 1.3 keeps. */
class JsonResultsTest {
  @ParameterizedTest
  @CsvFileSource(resources = "results.txt", delimiter = '|', quoteCharacter = '`')
  void aCallHasTheResultOfItsLevel(String document, String call, String now, String former) {
    assertThat(outcome(FeatureLevel.NEWEST, document, call)).isEqualTo(now);
    assertThat(outcome(FeatureLevel.RELEASE_1_3, document, call))
        .isEqualTo(former == null ? now : former);
  }

  /** The reply, and then the document if it has changed. A script makes reads run at apply too. */
  private static String outcome(int level, String document, String call) {
    InMemoryRedis redis = new InMemoryRedis(level);
    if (document != null) {
      redis.call("json.set", "k", "$", document);
    }
    RedisReply before = redis.call("json.get", "k");
    String script = "redis.call('incr', 'calls') return redis.pcall(unpack(ARGV))";
    RedisReply reply = redis.call(words(List.of("eval", script, "0"), "json." + call));
    RedisReply after = redis.call("json.get", "k");
    return shown(reply) + (after.equals(before) ? "" : " " + shown(after));
  }

  private static String[] words(List<String> first, String call) {
    return Stream.concat(first.stream(), Stream.of(call.split(" ")))
        .map(word -> word.equals("''") ? "" : word)
        .toArray(String[]::new);
  }

  private static String shown(RedisReply reply) {
    if (reply instanceof RedisReply.Array array) {
      return array.replies().stream()
          .map(JsonResultsTest::shown)
          .collect(Collectors.joining(",", "(", ")"));
    }
    if (reply instanceof RedisReply.Number number) {
      return Long.toString(number.number());
    }
    if (reply instanceof RedisReply.Bulk bulk) {
      return bulk.value().toUtf8();
    }
    if (reply instanceof RedisReply.Error) {
      return "error";
    }
    return reply.equals(RedisReply.OK) ? "OK" : reply.equals(RedisReply.NIL) ? "nil" : "" + reply;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "get k ''",
        "get k $ ''",
        "mget k ''",
        "set k '' 1",
        "mset k '' 1",
        "merge k '' 1",
        "del k ''",
        "forget k ''",
        "clear k ''",
        "type k ''",
        "toggle k ''",
        "numincrby k '' 1",
        "nummultby k '' 1",
        "strappend k '' \"a\"",
        "strlen k ''",
        "arrappend k '' 1",
        "arrinsert k '' 0 1",
        "arrpop k ''",
        "arrtrim k '' 0 0",
        "arrindex k '' 1",
        "arrlen k ''",
        "objkeys k ''",
        "objlen k ''",
        "resp k ''",
        "debug memory k ''"
      })
  void noCommandTakesAnEmptyPath(String call) {
    InMemoryRedis redis = new InMemoryRedis();
    redis.call("json.set", "k", "$", "[1,2]");

    assertThat(redis.call(words(List.of(), "json." + call)))
        .isEqualTo(RedisReply.Error.of("invalid path: expected a name at byte 0"));
    assertThat(shown(redis.call("json.get", "k"))).isEqualTo("[1,2]");
  }

  @Test
  void eachPairThatAFilterComparesIsPaidFor() {
    InMemoryRedis redis = new InMemoryRedis();
    String document = "{\"a\":[%strue],\"b\":[%snull]}";
    redis.call(
        "json.set", "k", "$", document.formatted("true,".repeat(9999), "null,".repeat(9999)));

    assertThat(((RedisReply.Error) redis.call("json.del", "k", "$[?(@[*]==$.b[*])]")).message())
        .contains("work limit");
  }

  @Test
  void theValuesOfAFilterAreHeldOnlyWhileTheyAreNeeded() {
    InMemoryRedis redis = new InMemoryRedis();
    String half = "[" + "1,".repeat(JsonPath.MATCHES_MAX / 2) + "1]";
    redis.call("json.set", "k", "$", "[" + half + "," + half + "]");

    assertThat(redis.call("json.get", "k", "$[?(@[*]==1)][0]"))
        .isEqualTo(new RedisReply.Bulk(Bytes.utf8("[1,1]")));
    assertThat(redis.call("json.get", "k", "$[?($[0][*]==1&&$[1][*]==1)]"))
        .isEqualTo(RedisReply.Error.of("the path matches more than 500000 values"));
  }

  @Test
  void digestsTellLargeIntegersApart() {
    assertThat(
            Stream.of("18446744073709551614", "18446744073709551615", "-1", "-2")
                .map(text -> JsonOrder.digest(JsonValue.of(Bytes.utf8(text), steps -> {}))))
        .doesNotHaveDuplicates();
  }
}
