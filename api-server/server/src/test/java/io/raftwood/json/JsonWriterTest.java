package io.raftwood.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonWriterTest {
  @Test
  void membersKeepTheirOrderAndStringsAreEscaped() {
    JsonWriter empty = new JsonWriter();
    JsonWriter json = new JsonWriter().put("z", "a\"\n").put("n", Long.MIN_VALUE);
    json.literal("none", "null").put("one", empty).put("list", List.of(empty, empty));

    assertThat(json)
        .hasToString(
            "{\"z\":\"a\\\"\\n\",\"n\":-9223372036854775808,\"none\":null,\"one\":{},"
                + "\"list\":[{},{}]}");
  }

  @Test
  void bytesThatAreNotUtf8AreBase64UnderAnotherName() {
    JsonWriter json = new JsonWriter().put("text", Bytes.utf8("\u00e9")).put("empty", Bytes.EMPTY);
    json.put("overlong", Bytes.of(0xc0, 0x80)).put("surrogate", Bytes.of(0xed, 0xa0, 0x80));
    json.put("cut", Bytes.of(0xe2, 0x82)).put("beyond", Bytes.of(0xf4, 0x90, 0x80, 0x80));

    assertThat(json)
        .hasToString(
            "{\"text\":\"\u00e9\",\"empty\":\"\",\"overlongBase64\":\"wIA=\","
                + "\"surrogateBase64\":\"7aCA\",\"cutBase64\":\"4oI=\","
                + "\"beyondBase64\":\"9JCAgA==\"}");
  }
}
