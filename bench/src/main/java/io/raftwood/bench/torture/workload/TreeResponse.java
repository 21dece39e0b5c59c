package io.raftwood.bench.torture.workload;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.KvResponse;
import java.util.Optional;
import java.util.Set;

/**
 * The outcome of a DT request. {@code CONFLICT} is code 804: the stored value is not the expected
 * one. {@code ABSENT} is 801 or 806: no such tree or node.
 *
 * @param envelope the response; empty if there is none
 * @param detail for reports
 */
record TreeResponse(KvResponse.Meaning meaning, JSONObject envelope, String detail) {
  /** Classifies {@code response} by its body, since DT errors do not show in the HTTP status. */
  static TreeResponse of(KvResponse response, boolean write) {
    KvResponse.Meaning unclear = write ? KvResponse.Meaning.UNKNOWN : KvResponse.Meaning.FAILED;
    if (response.meaning() != KvResponse.Meaning.OK) {
      return new TreeResponse(response.meaning(), new JSONObject(), response.detail());
    }
    try {
      JSONObject envelope = JSON.parseObject(response.value());
      int code = envelope.getIntValue("code");
      String token =
          response.reply().flatMap(reply -> reply.header("Error")).orElse("").split(":", -1)[0];
      boolean nothingDone =
          Set.of("overloaded", "no-quorum", "disk-full", "database-full", "level-too-low")
              .contains(token);
      KvResponse.Meaning meaning =
          switch (code) {
            case 0 -> KvResponse.Meaning.OK;
            case 801, 806 -> KvResponse.Meaning.ABSENT;
            case 804 -> KvResponse.Meaning.CONFLICT;
            case 805 -> KvResponse.Meaning.FAILED;
            default -> nothingDone ? KvResponse.Meaning.FAILED : unclear;
          };
      return new TreeResponse(meaning, envelope, code + " " + token);
    } catch (JSONException e) {
      return new TreeResponse(unclear, new JSONObject(), "no JSON");
    }
  }

  /** Whether the request succeeded. */
  boolean ok() {
    return meaning == KvResponse.Meaning.OK;
  }

  /** Whether the node or the feature level is too old for the request. */
  boolean isTooNew() {
    return detail.contains("level-too-low") || detail.contains("unknown-path");
  }

  /** {@code data} as text; empty when it is {@code null}. */
  Optional<String> data() {
    return Optional.ofNullable(envelope.getString("data"));
  }
}
