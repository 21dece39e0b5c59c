package io.raftwood.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordJsonTest {
  public record Size(long used, int free) {}

  public record Volume(
      String name,
      @Inline Optional<Size> size,
      boolean full,
      Optional<Size> quota,
      List<Integer> blocks,
      Map<String, Double> shares) {}

  private static final Volume EMPTY =
      new Volume("-", Optional.empty(), false, Optional.empty(), List.of(), Map.of());

  @Test
  void membersFollowTheComponents() {
    Volume volume =
        new Volume(
            "a",
            Optional.of(new Size(1L << 40, 2)),
            true,
            Optional.of(new Size(3, 4)),
            List.of(5, 6),
            Map.of("b", 0.25));
    String json =
        "{'name':'a','used':1099511627776,'free':2,'full':true,'quota':{'used':3,'free':4},"
            + "'blocks':[5,6],'shares':{'b':0.25}}";

    assertThat(write(volume)).isEqualTo(json);
    assertThat(read(json)).isEqualTo(volume);
  }

  @Test
  void onlyEmptyOptionalsAreAbsent() {
    assertThat(write(EMPTY)).isEqualTo("{'name':'-','full':false,'blocks':[],'shares':{}}");
  }

  @Test
  void membersMayBeMissingNullOrUnknown() {
    assertThat(read("{}")).isEqualTo(EMPTY);
    assertThat(read("{'name':null,'quota':null,'size':1,'@type':'java.lang.Thread'}"))
        .isEqualTo(EMPTY);
    assertThat(read("{'free':2}").size()).contains(new Size(0, 2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "{'name':1}", "{'used':'1'}", "{'blocks':{}}", "{'quota':[]}"})
  void anotherTypeIsRejected(String json) {
    assertThatThrownBy(() -> read(json)).isInstanceOf(JSONException.class);
  }

  private static String write(Volume volume) {
    return RecordJson.write(volume).toUtf8().replaceAll("\\s", "").replace('"', '\'');
  }

  private static Volume read(String json) {
    return RecordJson.read(JSON.parse(json.replace('\'', '"')), Volume.class);
  }
}
