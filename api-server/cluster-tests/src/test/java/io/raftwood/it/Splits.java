package io.raftwood.it;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import java.io.IOException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An operator who splits the groups of a cluster. */
public record Splits(Cluster cluster) {
  /** Splits the group that has {@code slot} before it, and waits until both halves are trimmed. */
  public void at(int slot) throws IOException {
    begin(slot);
    await(slot);
  }

  /** Unpins these empty databases, so that their keys lie in all groups. */
  public void spread(int... databases) {
    for (int database : databases) {
      new CommandsHere(cluster).run("admin databases unpin " + database).ok();
    }
  }

  public void begin(int slot) throws IOException {
    String group =
        groups(growth(responding().findFirst().orElseThrow()))
            .filter(one -> slot < one.getIntValue("endSlot"))
            .findFirst()
            .orElseThrow()
            .getString("name");
    new PlacementAdmin(cluster)
        .change("split?force=true&end-history=true&group=" + group + "&slot=" + slot);
  }

  /** Waits until every node that answers knows that the split at {@code slot} is over. */
  public void await(int slot) {
    responding()
        .forEach(node ->
            Await.until(
                "the split at " + slot,
                Cluster.READY_LIMIT,
                () -> {
                  JSONObject growth = growth(node);
                  return growth.getBooleanValue("done")
                      && groups(growth).anyMatch(group -> group.getIntValue("firstSlot") == slot);
                },
                cluster::logs));
  }

  private IntStream responding() {
    return IntStream.range(0, cluster.size()).filter(cluster::responding);
  }

  private JSONObject growth(int node) throws IOException {
    HttpReply reply = new PlainHttp(cluster).ask(node, "GET", "/admin/growth", "", "");
    if (reply.status() != 200) {
      throw new IOException("/admin/growth: " + reply.status());
    }
    return JSON.parseObject(reply.text());
  }

  private static Stream<JSONObject> groups(JSONObject growth) {
    return growth.getList("groups", JSONObject.class).stream();
  }
}
