package io.raftwood.cli.transfer.follow.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisSyntaxException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the functions of {@code apply.lua} do is in {@code FollowJsonIT}. */
class JsonRewriterTest {
  @ParameterizedTest
  @CsvSource({
    "ReJSON, 20011, UNKNOWN",
    "ReJSON, 20417, REDIS_JSON_2",
    "ReJSON, 20418, REDIS_8",
    "ReJSON, 20819, REDIS_JSON_2",
    "ReJSON, 80001, REDIS_8",
    "ReJSON, 80800, REDIS_8_8",
    "ReJSON, 999999, UNKNOWN",
    "json, 10002, VALKEY",
    "json, 999999, UNKNOWN"
  })
  void theModuleAndItsVersionDecide(String module, long version, JsonDialect expected) {
    assertThat(JsonDialect.of(name -> Map.of(module, version).getOrDefault(name, 0L)))
        .contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UNKNOWN      | json.set k . 1 NX        | json.set k $ 1 NX
          UNKNOWN      | json.del k               | json.del k $
          REDIS_8      | json.del k a['b']      | json.del:expect k $.a['b'] some; json.del k $.a['b']
          REDIS_8      | json.del k $.a[*]        | json.del:expect k $.a[*] one; json.del k $.a[*]
          REDIS_8_8    | json.del k $..a          | json.del:expect k $..a some; json.del k $..a
          REDIS_JSON_2 | json.strappend k "x"     | json.strappend:expect k $ some; json.strappend k $ "x"
          REDIS_JSON_2 | json.set k $[?(@.a==1)] 2 | json.set:expect k $ array; json.set k $[?(@.a==1)] 2
          REDIS_JSON_2 | json.mset k .a 1 k .b 2  | json.set k $.a 1; json.set k $.b 2
          VALKEY       | json.arrtrim k $ -2 1    | json.arrtrim k $ 0 1
          VALKEY       | json.arrtrim k $ 0 -1    | json.arrtrim k $ 1 0
          """)
  void aCommandGetsTheMeaningOfItsModule(JsonDialect dialect, String line, String expected) {
    assertThat(rewrite(dialect, line)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UNKNOWN      | json.set k $.a 1
          REDIS_JSON_2 | json.del k $..a
          REDIS_JSON_2 | json.del k $[?(@.a>1)]
          REDIS_JSON_2 | json.mset k $.a {} k $['a'].b 1
          REDIS_JSON_2 | json.mset k $[2] 1 k $[-1] 2
          REDIS_8      | json.numincrby k $.a 9223372036854775808
          REDIS_8_8    | json.toggle k $[0,0]
          REDIS_8_8    | json.toggle k $[*][-2]
          VALKEY       | json.set k $[*].a 1
          """)
  void whatModulesDisagreeOnIsRefused(JsonDialect dialect, String line) {
    assertThatThrownBy(() -> rewrite(dialect, line))
        .isInstanceOfSatisfying(
            RedisSyntaxException.class,
            e -> assertThat(e.reply().message()).endsWith("else in " + dialect.label()));
  }

  private static String rewrite(JsonDialect dialect, String line) {
    List<Bytes> command = Stream.of(line.split(" ")).map(Bytes::utf8).toList();
    return new JsonRewriter(dialect)
        .rewrite(command.get(0).toUtf8(), command).stream()
            .map(one -> one.stream().map(Bytes::toUtf8).collect(Collectors.joining(" ")))
            .collect(Collectors.joining("; "));
  }
}
