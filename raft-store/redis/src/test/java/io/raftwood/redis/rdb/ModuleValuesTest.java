package io.raftwood.redis.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Documents in both forms of RedisJSON, and the types of other modules. */
class ModuleValuesTest {
  private static final long JSON_TEXT = 0x45e25238df912c03L;
  private static final long BLOOM_OF_REDIS = 0x3016e5a289bef804L;

  private final List<String> values = new ArrayList<>();

  private Optional<String> read(long id, Bytes field) {
    ByteArrayOutputStream value = new ByteArrayOutputStream();
    new RdbOutput(value).u8(RdbCodes.MODULE).number(id).u8(5).string(field).u8(0);
    RdbInput in = RdbInput.of(Bytes.wrap(value.toByteArray()), value.size(), length -> {});
    try (ValueReader reader = new ValueReader(in, 12, Optional.empty())) {
      Optional<String> refusal =
          reader.read(
              reader.atValue(reader.encoding()), element -> values.add(element.value().toUtf8()));
      in.expectEnd();
      return refusal;
    }
  }

  @Test
  void textIsChecked() {
    assertThat(read(JSON_TEXT, Bytes.utf8("{ \"a\": 1.50 }"))).isEmpty();
    assertThat(read(JSON_TEXT, Bytes.utf8("{"))).get().asString().contains("cannot be read");
    assertThat(values).containsExactly("{\"a\":1.50}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a26161016162820203|{\"a\":1,\"b\":[2,3]}",
        "85f4f5f6f93e003903e7|[false,true,null,1.5,-1000]",
        "821bffffffffffffffff62220a|[18446744073709551615,\"\\\"\\n\"]",
        "d84043ff0001|[255,0,1]",
        "d84d44feff0001|[-2,256]",
        "d855440000c03f|[1.5]",
        "da0001000042c03f|[1.5]",
        "d85550cdcccc3d333333bfe6b1617f00000080|[0.1,-0.7,3e38,-0.0]",
        "d85550bd378635a5d46853e784115501000000|[0.000001,1000000000000.0,1e13,1e-45]",
        "d8544a662e9ab94842ff7b0100|[0.1,-0.7,3.14,65504.0,6e-8]",
        "da0001000048cd3d33bf49407b44|[0.1,-0.7,3.14,1004.0]",
        "d85650f64ae1c7022dc5448dedb5a0f7c6b03e|[2e23,1e-6]",
        "82fa3dcccccdfb4202a05f20000000|[0.10000000149011612,10000000000.0]"
      })
  void cborBecomesText(String hex, String text) {
    assertThat(read(JSON_TEXT + 1, Bytes.wrap(HexFormat.of().parseHex(hex)))).isEmpty();
    assertThat(values).containsExactly(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "9fff",
        "4100",
        "a10101",
        "f97e00",
        "fa7f800000",
        "d855440000c07f",
        "da0001000042807f",
        "9b7fffffffffffffff",
        "c100",
        "0000"
      })
  void otherCborLeavesTheKeyOut(String hex) {
    assertThat(read(JSON_TEXT + 1, Bytes.wrap(HexFormat.of().parseHex(hex)))).isPresent();
    assertThat(values).isEmpty();
  }

  @Test
  void aFilterOfRedisIsLeftOut() {
    assertThat(read(BLOOM_OF_REDIS, Bytes.utf8("bits"))).contains(RdbKey.FOREIGN_FILTER);
  }
}
