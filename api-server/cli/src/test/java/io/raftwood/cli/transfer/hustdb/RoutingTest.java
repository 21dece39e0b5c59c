package io.raftwood.cli.transfer.hustdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutingTest {
  private static final String RANGE = "{\"item\":{\"key\":[%d,%d],\"val\":[\"n%d\",\"last\"]}}";

  /** The buckets are those of hustdb's front end. */
  @ParameterizedTest
  @CsvSource({
    "a, PLAIN, 97",
    "a b, STRICT, 896",
    "user:1001, PLAIN, 687",
    "\u4f60, PLAIN, 871",
    "\u4f60, ASCII, 737",
    "a;b&c, PLAIN, 585"
  })
  void aKeyIsRoutedByItsSpelling(String key, Spelling spelling, int bucket) {
    Routing routing =
        new Routing(
            table(IntStream.range(0, 1024).mapToObj(i -> RANGE.formatted(i, i + 1, i)).toList()));
    assertThat(routing.mastersOf(RecordId.key(Bytes.utf8(key))).entrySet())
        .filteredOn(masters -> (masters.getValue() & spelling.bit()) != 0)
        .map(masters -> routing.nodes().get(masters.getKey().first()))
        .containsExactly("n" + bucket);
  }

  @Test
  void aTableThatIsIncompleteOrChangingIsRefused() {
    for (String text : List.of("<html>", "{}", table(List.of(RANGE.formatted(0, 512, 0))))) {
      assertThatThrownBy(() -> new Routing(text)).hasMessageContaining("is not a table of hustdb");
    }
    assertThatThrownBy(() -> new Routing(table(List.of("{\"increase\":{}}"))))
        .hasMessageContaining("finish that change");
  }

  private static String table(List<String> ranges) {
    return "{\"table\":[" + String.join(",", ranges) + "]}";
  }
}
