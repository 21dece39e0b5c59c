package io.raftwood.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bytes.Bytes;
import io.raftwood.json.JsonMember.Kind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class JsonObjectTextTest {
  private static final String STRING = "\"(?:[^\"\\\\]|\\\\[\"\\\\/bfnrt]|\\\\u[0-9a-fA-F]{4})*+\"";
  private static final String NUMBER = "-?(?:0|[1-9][0-9]*+)(?:\\.[0-9]++)?(?:[eE][+-]?[0-9]++)?";
  private static final String MEMBER =
      "%s *: *(?:%s|%s|true|false|null)".formatted(STRING, STRING, NUMBER);

  /** A JSON object without nested values, said a second time. */
  private static final Pattern OBJECT =
      Pattern.compile(" *\\{ *(?:" + MEMBER + " *(?:, *" + MEMBER + " *)*+)?\\} *", Pattern.DOTALL);

  private static String refusal(String text) {
    try {
      JsonObjectText.members(text);
      return "taken";
    } catch (MalformedJsonException e) {
      return e.getMessage();
    }
  }

  @Test
  void valuesAreWhatIsWritten() {
    List<JsonMember> members =
        JsonObjectText.members(
            " {\"s\":\"\\u00e9\\ud83d\\ude00\\n\\/\" , \"n\":-1.50E+02,\"b\":true,\"o\":null,\r"
                + "\"a\":[1, {\"x\":[]}, {}],\"n\":0}\t");
    assertThat(members)
        .containsExactly(
            new JsonMember("s", Kind.STRING, "\u00e9\ud83d\ude00\n/"),
            new JsonMember("n", Kind.NUMBER, "-1.50E+02"),
            new JsonMember("b", Kind.BOOLEAN, "true"),
            new JsonMember("o", Kind.NULL, "null"),
            new JsonMember("a", Kind.NESTED, "[1, {\"x\":[]}, {}]"),
            new JsonMember("n", Kind.NUMBER, "0"));
    assertThat(JsonObjectText.members("{}")).isEmpty();
    assertThatThrownBy(() -> JsonMember.byName(members))
        .isInstanceOf(MalformedJsonException.class)
        .hasMessage("a member is given more than once");
  }

  @Test
  void whatParsersForgiveIsRefusedWithThePlace() {
    String[][] refusals = {
      {"", "not a JSON object"},
      {"{\"a\":\"b", "not a JSON object"},
      {"{\"a\":\"b\\", "not a JSON object"},
      {"{\"a\":1", "not a JSON object"},
      {"[]", "not a JSON object"},
      {"{} {}", "something behind the object"},
      {"{'a':1}", "not JSON at character 2: a name in double quotes is expected, not '"},
      {"{a:1}", "not JSON at character 2: a name in double quotes is expected, not a"},
      {"{\"a\":1,}", "not JSON at character 8: a name in double quotes is expected, not }"},
      {"{\"a\":'b'}", "not JSON at character 6: a value is expected, not '"},
      {"{\"a\":NaN}", "not JSON at character 6: a value is expected, not N"},
      {"{\"a\":+1}", "not JSON at character 6: a value is expected, not +"},
      {"{\"a\":.5}", "not JSON at character 6: a value is expected, not ."},
      {"{\"a\":1.}", "not JSON at character 8: a value is expected, not }"},
      {"{\"a\":007}", "not JSON at character 7: a comma or } is expected, not 0"},
      {"{\"a\":0x1}", "not JSON at character 7: a comma or } is expected, not x"},
      {"{\"a\":1L}", "not JSON at character 7: a comma or } is expected, not L"},
      {"{\"a\":1/*b*/}", "not JSON at character 7: a comma or } is expected, not /"},
      {"{\"a\" 1}", "not JSON at character 6: a colon is expected, not 1"},
      {"{\"a\":\"\\x41\"}", "not JSON at character 8: an escape that JSON has is expected, not x"},
      {"{\"a\":\"\\u00g0\"}", "not JSON at character 11: a hexadecimal digit is expected, not g"},
      {"{\"a\":\"\\ud800\"}", "half a character"},
      {"{\"a\":\"\\ud800\\u0041\"}", "half a character"},
      {"{\"a\":\"\\udc00\\ud800\"}", "half a character"},
      {"{\"a\":[1,]}", "not JSON at character 9: a value is expected, not ]"},
      {"{\"a\":{\"b\":1,\"b\":2}}", "a member is given more than once"},
      {
        "{\n\n \"a\":1,\n}",
        "not JSON at line 4, character 1: a name in double quotes is expected, not }"
      },
      {"{\u0000}", "not JSON at character 2: a name in double quotes is expected, not U+0000"},
    };
    for (String[] one : refusals) {
      assertThat(refusal(one[0])).as(one[0]).isEqualTo(one[1]);
    }
    assertThat(refusal("{\"a\":" + "[".repeat(100_000))).contains("more than 64");
    Bytes latin = Bytes.wrap("{\"a\":\"caf\u00e9\"}".getBytes(StandardCharsets.ISO_8859_1));
    assertThatThrownBy(() -> JsonObjectText.members(latin)).hasMessage("not UTF-8");
    Bytes replaced = Bytes.utf8("{\"a\":\"\ufffd\"}");
    assertThat(JsonObjectText.members(replaced).get(0).text()).isEqualTo("\ufffd");
  }

  @Test
  void whatIsWrittenIsReadBack() {
    Random random = new Random(29);
    for (int i = 0; i < 3000; i++) {
      String name = characters(random);
      String value = characters(random);
      String line = "{" + written(random, name) + ":" + written(random, value) + "}";
      assertThat(JsonObjectText.members(Bytes.utf8(line)))
          .as(line)
          .containsExactly(new JsonMember(name, Kind.STRING, value));
    }
  }

  private static String written(Random random, String text) {
    if (random.nextBoolean()) {
      return JSON.toJSONString(text);
    }
    StringBuilder escaped = new StringBuilder("\"");
    text.chars().forEach(unit -> escaped.append(String.format("\\u%04x", unit)));
    return escaped.append('"').toString();
  }

  private static String characters(Random random) {
    int[] below = {0x80, 0x20, 0x800, 0x3000, 0x11_0000};
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(12); length > 0; length--) {
      int point = random.nextInt(below[random.nextInt(below.length)]);
      text.appendCodePoint(point >= 0xd800 && point < 0xe000 ? 0xfffd : point);
    }
    return text.toString();
  }

  @Test
  void whatIsDamagedIsTakenOnlyIfItIsJsonStill() {
    Random random = new Random(30);
    String whole = "{\"a\": \"x\\n\\u0041\\\\\" ,\"b\":-10.5e-3, \"c\":true,\"d\":null,\"e\":0}";
    String inserted = "\"\\{}[],:'/*#-+.0123eEtfnu \t";
    int taken = 0;
    for (int i = 0; i < 20_000; i++) {
      StringBuilder text = new StringBuilder(whole);
      for (int damages = 1 + random.nextInt(2); damages > 0; damages--) {
        int at = random.nextInt(text.length());
        String one = String.valueOf(inserted.charAt(random.nextInt(inserted.length())));
        text.replace(at, at + random.nextInt(3), random.nextBoolean() ? one : "");
      }
      String damaged = text.toString().replace('[', '(').replace('\t', ' ');
      boolean json = OBJECT.matcher(damaged).matches();
      assertThat(refusal(damaged).equals("taken")).as(damaged).isEqualTo(json);
      taken += json ? 1 : 0;
    }
    assertThat(taken).isBetween(1000, 19_000);
  }
}
