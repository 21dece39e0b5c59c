package io.raftwood.cli.transfer.hustdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;

class HustdbSourceTest {
  @Test
  void elementsOfHustdbAreRecords() throws IOException {
    ByteArrayOutputStream deflated = new ByteArrayOutputStream();
    try (DeflaterOutputStream out = new DeflaterOutputStream(deflated)) {
      out.write("long text".getBytes(StandardCharsets.UTF_8));
    }
    String gz = Base64.getEncoder().encodeToString(deflated.toByteArray());
    List<JSONObject> elements =
        JSONArray.parseArray(
                "[{\"key\":\"a2s0\",\"val\":\"dg==\",\"ver\":4},"
                    + "{\"key\":\"ZjI=\",\"val\":\"dg==\",\"ver\":1,\"tb\":\"hk\",\"ty\":\"H\"},"
                    + "{\"key\":\"Zw==\",\"ver\":2,\"gz\":1,\"val\":\""
                    + gz
                    + "\"}]")
            .toList(JSONObject.class);
    List<RecordItem> keys = HustdbSource.keys(elements);
    assertThat(keys)
        .containsExactly(
            new RecordItem(RecordId.key(Bytes.utf8("kk4")), 4, 0, 0, Bytes.utf8("v")),
            new RecordItem(RecordId.key(Bytes.utf8("g")), 2, 0, 0, Bytes.utf8("long text")));
    JSONObject scored = JSON.parseObject("{\"key\":\"Zw==\",\"val\":\"-87\",\"ver\":2}");
    assertThat(HustdbSource.records("Z", Bytes.utf8("z"), List.of(scored)).get(0).value())
        .isEqualTo(new ByteWriter(8).u64(-87).toBytes());
    JSONObject broken = JSON.parseObject("{\"key\":\"Zw==\",\"val\":\"x\",\"ver\":2}");
    assertThatThrownBy(() -> HustdbSource.records("Z", Bytes.utf8("z"), List.of(broken)))
        .isInstanceOf(JSONException.class);
  }
}
