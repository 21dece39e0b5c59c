package io.raftwood.bench.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.client.KvResponse.Meaning;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What answers of the DT API say of what was done, as docs/api/dt.md has it. */
class TreeResponseTest {
  @Test
  void codesThatSayWhatHappened() {
    assertThat(meaning(0, "", true)).isEqualTo(Meaning.OK);
    assertThat(meaning(804, "", true)).isEqualTo(Meaning.CONFLICT);
    assertThat(meaning(801, "", true)).isEqualTo(Meaning.ABSENT);
    assertThat(meaning(806, "", true)).isEqualTo(Meaning.ABSENT);
    assertThat(meaning(805, "", true)).isEqualTo(Meaning.FAILED);
  }

  @Test
  void code802IsUnknownUnlessTheTokenSaysThatNothingWasDone() {
    assertThat(meaning(802, "outcome-unknown", true)).isEqualTo(Meaning.UNKNOWN);
    assertThat(meaning(802, "", true)).isEqualTo(Meaning.UNKNOWN);
    assertThat(meaning(802, "no-quorum", true)).isEqualTo(Meaning.FAILED);
    assertThat(meaning(802, "overloaded", true)).isEqualTo(Meaning.FAILED);
    assertThat(meaning(802, "outcome-unknown", false)).isEqualTo(Meaning.FAILED);
    assertThat(meaning(803, "internal-fault", true)).isEqualTo(Meaning.UNKNOWN);
  }

  @Test
  void whatIsNoEnvelopeSaysNothing() {
    assertThat(TreeResponse.of(response("", "<html>"), true).meaning()).isEqualTo(Meaning.UNKNOWN);
    assertThat(TreeResponse.of(response("", "<html>"), false).meaning()).isEqualTo(Meaning.FAILED);
  }

  @Test
  void aConnectionThatBrokeIsWhatTheClientSaysItIs() {
    KvResponse broken = new KvResponse(Meaning.UNKNOWN, Optional.empty(), "reset");
    assertThat(TreeResponse.of(broken, true).meaning()).isEqualTo(Meaning.UNKNOWN);
  }

  private static Meaning meaning(int code, String token, boolean write) {
    String status = code == 0 ? "success" : "fail";
    String json = "{\"status\":\"" + status + "\",\"code\":" + code + ",\"data\":null}";
    return TreeResponse.of(response(token, json), write).meaning();
  }

  private static KvResponse response(String token, String body) {
    List<HttpReply.Header> headers =
        token.isEmpty() ? List.of() : List.of(new HttpReply.Header("Error", token));
    HttpReply reply = new HttpReply(200, headers, body.getBytes(StandardCharsets.US_ASCII));
    return new KvResponse(Meaning.OK, Optional.of(reply), "200");
  }
}
