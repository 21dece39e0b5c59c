package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.PlainHttp;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Replays what hustdb 1.9 has answered, with one file on each node and compression on. */
class FakeHustdbTest {
  @Test
  void theStandInAnswersAsTheRealOneDid() throws IOException {
    try (FakeHustdb hustdb = new FakeHustdb(1);
        InputStream in = getClass().getResourceAsStream("hustdb-1.9.jsonl")) {
      for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        JSONObject real = JSON.parseObject(line);
        hustdb.seconds.addAndGet(real.getIntValue("seconds"));
        Optional.ofNullable(real.getInteger("down")).ifPresent(hustdb.down::add);
        if (real.containsKey("uri")) {
          compare(real, send(hustdb, real));
        }
      }
    }
  }

  private static HttpReply send(FakeHustdb hustdb, JSONObject real) throws IOException {
    boolean front = real.getString("to").equals("front");
    String address = hustdb.address(front ? FakeHustdb.FRONT : real.getIntValue("to"));
    var socket = new InetSocketAddress("127.0.0.1", Integer.parseInt(address.split(":", 2)[1]));
    String login =
        !real.getBooleanValue("login", true)
            ? "no:body"
            : front ? FakeHustdb.FRONT_LOGIN : FakeHustdb.NODE_LOGIN;
    try (HustdbClient client = new HustdbClient(socket, Duration.ofSeconds(30))) {
      byte[] body = Objects.toString(real.get("body"), "").getBytes(StandardCharsets.UTF_8);
      return client.request("POST", real.getString("uri"), PlainHttp.basic(login), body);
    }
  }

  private static void compare(JSONObject real, HttpReply fake) {
    String what = real.getString("to") + " " + real.getString("uri");
    assertThat(fake.status()).as(what).isEqualTo(real.getIntValue("status"));
    for (String header : List.of("Version", "TotalCount")) {
      assertThat(fake.header(header).orElse(null)).as(what).isEqualTo(real.getString(header));
    }
    assertThat(fake.header("Sync").isPresent()).as(what).isEqualTo(real.containsKey("Sync"));
    if (real.containsKey("response")) {
      assertThat(fake.text()).as(what).isEqualTo(real.getString("response"));
    }
    if (real.containsKey("records")) {
      assertThat(JSON.parseArray(fake.text()))
          .as(what)
          .containsExactlyInAnyOrderElementsOf(real.getJSONArray("records"));
    }
    if (real.containsKey("counts")) {
      assertThat(
              Pattern.compile("\"count\":(\\d+)")
                  .matcher(fake.text())
                  .results()
                  .map(count -> count.group(1)))
          .as(what)
          .isEqualTo(real.getList("counts", String.class));
    }
    if (real.containsKey("counters")) {
      JSONObject counters = JSON.parseObject(fake.text()).getJSONObject("md5db");
      real.getJSONObject("counters")
          .forEach((name, total) ->
              assertThat(counters.getJSONObject(name).get("total")).isEqualTo(total));
    }
  }
}
