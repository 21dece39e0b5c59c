package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.admin.NodeChangeResult;
import io.raftwood.admin.NodeChangeResult.Verdict;
import io.raftwood.cluster.GroupPreference;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes, placement and leadership over HTTP, with a cluster of two nodes on paper. */
class PlacementEndpointsTest {
  private final TestServer server;

  PlacementEndpointsTest() throws IOException {
    server = new TestServer(TestServer.settings());
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void everyChangeReachesThePort() throws IOException {
    for (String path :
        List.of(
            "nodes/add?node=n4&http=h%3A1&raft=h:2",
            "nodes/add-standby?node=n5&http=h:3&raft=h:4",
            "nodes/demote?node=n1",
            "nodes/promote?node=n5",
            "nodes/switch?to=n4,n5",
            "nodes/remove?node=n1",
            "nodes/drain?node=n1&force=true",
            "nodes/undrain?node=n1",
            "nodes/replace?node=n1&by=n2",
            "leader/transfer?group=data-0&node=n2",
            "leader/balance",
            "cache/abandon?epoch=3&lost=n1,n2",
            "groups/spread")) {
      assertThat(server.ask("POST", "/admin/" + path).status()).as(path).isEqualTo(200);
    }
    assertThat(server.admin.changes())
        .containsExactly(
            "Add[node=n4, http=h:1, raft=h:2, standby=false]",
            "Add[node=n5, http=h:3, raft=h:4, standby=true]",
            "Demote[node=n1]",
            "Promote[node=n5]",
            "Switch[nodes=[n4, n5]]",
            "Remove[node=n1]",
            "Drain[node=n1] by force",
            "Undrain[node=n1]",
            "Replace[old=n1, next=n2]",
            "Lead[group=data-0, node=n2]",
            "BalanceLeaders[]",
            "AbandonCache[epoch=3, lost=[n1, n2]]",
            "Spread[]");
    assertThat(server.ask("GET", "/admin/nodes/drain?node=n1").status()).isEqualTo(405);
  }

  @Test
  void anAnswerSaysWhatIsWished() throws IOException {
    server.admin.respondChanges(
        NodeChangeResult.made(9, List.of(new GroupPreference("data-0", List.of("n2", "n1")))));
    JSONObject said = JSON.parseObject(text(server.ask("POST", "/admin/nodes/drain?node=n1")));
    assertThat(said.toString())
        .isEqualTo("{\"epoch\":9,\"groups\":[{\"name\":\"data-0\",\"voters\":[\"n2\",\"n1\"]}]}");
  }

  @Test
  void aPlanChangesNothing() throws IOException {
    server.admin.respondChanges(
        NodeChangeResult.made(8, List.of(new GroupPreference("data-0", List.of("n2", "n1")))));
    JSONObject said = JSON.parseObject(text(server.ask("GET", "/admin/plan/nodes/drain?node=n1")));
    assertThat(said.getJSONArray("groups")).hasSize(1);
    assertThat(server.admin.changes()).isEmpty();
    assertThat(server.ask("POST", "/admin/plan/nodes/drain?node=n1").status()).isEqualTo(405);
    server.admin.respondChanges(NodeChangeResult.not(Verdict.REFUSED, "no node: add one"));
    assertThat(server.ask("GET", "/admin/plan/leader/balance").header("Error"))
        .isEqualTo("change-refused:no node: add one");
  }

  @Test
  void refusalsSayWhy() throws IOException {
    assertThat(error("/admin/nodes/add?node=n4&http=h:1")).isEqualTo("400 missing-parameter:raft");
    assertThat(error("/admin/nodes/add?node=n4&http=h&raft=h:2"))
        .isEqualTo("400 malformed-parameter:http");
    assertThat(error("/admin/nodes/add?node=n%0a4&http=h:1&raft=h:2"))
        .isEqualTo("400 malformed-parameter:node");
    server.admin.respondChanges(NodeChangeResult.not(Verdict.REFUSED, "no node: add one"));
    assertThat(error("/admin/nodes/drain?node=n1"))
        .isEqualTo("409 change-refused:no node: add one");
    server.admin.respondChanges(NodeChangeResult.not(Verdict.UNDER_WAY, "wait"));
    assertThat(error("/admin/nodes/drain?node=n1")).isEqualTo("409 change-under-way:wait");
    server.admin.respondChanges(NodeChangeResult.not(Verdict.NO_SUCH_NODE, "n9"));
    assertThat(error("/admin/nodes/drain?node=n9")).isEqualTo("404 no-such-cluster-node:n9");
    assertThat(error("/admin/snapshot?group=data-9")).isEqualTo("404 no-such-group:data-9");
    assertThat(error("/admin/snapshot?group=a%1B%00%0D%0A%7F%C4%8Ab"))
        .isEqualTo("404 no-such-group:a\\x1b\\x00\\r\\n\\x7f\\xc4\\x8ab");
  }

  @Test
  void nodesAndGroupsAreListed() throws IOException {
    JSONArray nodes = JSON.parseArray(text(server.ask("GET", "/admin/nodes")));
    JSONObject first = nodes.getJSONObject(0);
    assertThat(first.getString("standing")).isEqualTo("active");
    assertThat(first.getString("state")).isEqualTo("up");
    assertThat(first.getJSONArray("leads")).containsExactly("data-0");
    assertThat(nodes.getJSONObject(1).getString("state")).isEqualTo("down");
    JSONArray groups = JSON.parseArray(text(server.ask("GET", "/admin/groups?group=data-0")));
    JSONObject group = groups.getJSONObject(0);
    assertThat(group.getBooleanValue("settled")).isTrue();
    assertThat(group.getString("leader")).isEqualTo("n1");
    assertThat(group.getJSONObject("wanted").getJSONArray("voters")).containsExactly("n1", "n2");
    assertThat(group.getJSONObject("actual").getJSONArray("voters")).containsExactly("n1");
    assertThat(server.ask("GET", "/admin/groups?group=x").status()).isEqualTo(404);
    server.admin.joined(false);
    assertThat(server.ask("GET", "/admin/nodes").status()).isEqualTo(503);
  }

  @Test
  void olderCertificatesOfANodeAreRevoked() throws IOException {
    String path = "/admin/nodes/revoke-certificates?node=n1";
    assertThat(error(path)).isEqualTo("400 missing-parameter:before");
    for (String wrong : List.of("today", "1969-12-31T00:00:00Z", "2026-12-22")) {
      assertThat(error(path + "&before=" + wrong)).isEqualTo("400 malformed-parameter:before");
    }
    assertThat(error("/admin/nodes/revoke-certificates?node=n9&before=none"))
        .isEqualTo("404 no-such-cluster-node:n9");
    String time = "2026-12-22T10:00:00Z";
    assertThat(server.ask("POST", path + "&before=" + time).status()).isEqualTo(200);
    assertThat(text(server.ask("GET", "/admin/nodes"))).contains("\"certificatesFrom\":\"" + time);
    assertThat(server.ask("POST", path + "&before=none").status()).isEqualTo(200);
    assertThat(text(server.ask("GET", "/admin/nodes"))).doesNotContain("certificatesFrom");
  }

  @Test
  void theSlotTableIsShownAndApplied() throws IOException {
    String table = text(server.ask("GET", "/admin/table"));
    assertThat(table).contains("\"127.0.0.1:8081\"");
    assertThat(
            server
                .ask("POST", "/admin/table/apply", table.getBytes(StandardCharsets.UTF_8))
                .status())
        .isEqualTo(200);
    assertThat(server.admin.changes()).containsExactly("Table[firsts={data-0=[n1, n2]}]");
    assertThat(server.ask("POST", "/admin/table/apply", new byte[] {(byte) 123}).status())
        .isEqualTo(400);
  }

  @Test
  void snapshotsAreReported() throws IOException {
    assertThat(JSON.parseArray(text(server.ask("POST", "/admin/snapshot"))).toString())
        .isEqualTo("[{\"group\":\"data-0\",\"node\":\"n1\",\"done\":true,\"detail\":\"\"}]");
  }

  private String error(String path) throws IOException {
    RawClient.Response response = server.ask("POST", path);
    return response.status() + " " + response.headers().get("error");
  }

  private static String text(RawClient.Response response) {
    return new String(response.body(), StandardCharsets.UTF_8);
  }
}
