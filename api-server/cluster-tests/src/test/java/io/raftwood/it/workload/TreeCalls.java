package io.raftwood.it.workload;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Calls on trees through the nodes of a cluster in turn. Not thread-safe. */
public final class TreeCalls implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(12);
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final long PACE_NANOS = 50_000_000;
  public static final HttpReply.Header FORM =
      new HttpReply.Header("Content-Type", "application/x-www-form-urlencoded");

  private final List<HustdbClient> nodes = new ArrayList<>();
  private int next;

  /** A client that begins with node {@code first}. */
  public TreeCalls(Cluster cluster, int first) {
    for (int i = 0; i < cluster.size(); i++) {
      nodes.add(cluster.client(i, TIMEOUT));
    }
    next = first % cluster.size();
  }

  /** An envelope. */
  public record Answer(int code, JSONObject envelope) {
    /** {@code data} as text; {@code null} is the text null. */
    public String data() {
      return String.valueOf(envelope.get("data"));
    }
  }

  /** {@code name=value&...} of pairs. */
  public static String form(String... pairs) {
    StringBuilder form = new StringBuilder();
    for (int i = 0; i < pairs.length; i += 2) {
      form.append(i == 0 ? "" : "&").append(pairs[i]).append('=');
      form.append(URLEncoder.encode(pairs[i + 1], StandardCharsets.UTF_8));
    }
    return form.toString();
  }

  /** Asks until it is known what happened; the same idempotency key makes that safe. */
  public Answer untilKnown(String call, String form, String idempotencyKey) {
    List<Answer> known = new ArrayList<>();
    Await.until(
        "an answer to " + call,
        PATIENCE,
        () -> {
          Answer response = once(call, form, idempotencyKey);
          if (response.code() == 802) {
            Await.pause(PACE_NANOS);
            return false;
          }
          known.add(response);
          return true;
        });
    return known.get(0);
  }

  /** Asks the next node once. */
  public Answer once(String call, String form, String idempotencyKey) throws IOException {
    HustdbClient node = nodes.get(next++ % nodes.size());
    HttpReply reply =
        node.request(
            "POST",
            "/dt/" + call,
            List.of(FORM, new HttpReply.Header("Idempotency-Key", idempotencyKey)),
            form.getBytes(StandardCharsets.US_ASCII));
    if (reply.status() == 503) {
      throw new IOException("not ready");
    }
    if (reply.status() != 200) {
      throw new AssertionError(call + " answered " + reply.status());
    }
    JSONObject envelope = JSON.parseObject(reply.text());
    return new Answer(envelope.getIntValue("code"), envelope);
  }

  /** All keys of a tree in their order, or in reverse. */
  public List<String> keys(String tree, boolean reverse) {
    List<String> keys = new ArrayList<>();
    boolean more = true;
    while (more) {
      String from = keys.isEmpty() ? "" : keys.getLast();
      String way = Boolean.toString(reverse);
      String form = form("tree_id", tree, "from", from, "limit", "10000", "reverse", way);
      Answer page = untilKnown("range", form, "range");
      JSONArray entries = page.envelope().getJSONArray("data");
      for (int i = 0; i < entries.size(); i++) {
        keys.add(entries.getJSONArray(i).getString(0));
      }
      more = page.envelope().getBooleanValue("more");
    }
    return keys;
  }

  @Override
  public void close() {
    nodes.forEach(HustdbClient::close);
  }
}
