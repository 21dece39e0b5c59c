package io.raftwood.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.kv.redis.ObjectType;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lists of Redis' types that no compiler sees. */
class ObjectTypeNamesTest {
  private static final List<String> TYPES =
      Stream.of(ObjectType.values()).map(ObjectType::token).toList();

  @ParameterizedTest
  @CsvSource({"redis.js, TYPES", "types.js, COMMANDS"})
  void theConsoleKnowsEachType(String file, String table) throws IOException {
    String entries = matches("(?s)export const " + table + " = \\{(.*?)\n};", read(file)).get(0);

    assertThat(matches("(?m)^  '?([\\w-]+)'?:", entries))
        .as("%s in %s", table, file)
        .containsAll(TYPES);
  }

  /** Only the lists of Redis' types have streams. */
  @Test
  void theApiDescriptionNamesEachType() throws IOException {
    assertThat(matches("\"enum\": \\[([^]]*\"stream\"[^]]*)]", read("openapi.json")))
        .as("the lists of types in openapi.json")
        .isNotEmpty()
        .allSatisfy(list -> assertThat(matches("\"([^\"]+)\"", list)).containsAll(TYPES));
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(one -> one.group(1)).toList();
  }

  private static String read(String file) throws IOException {
    try (InputStream in = ObjectTypeNamesTest.class.getResourceAsStream("console/" + file)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
