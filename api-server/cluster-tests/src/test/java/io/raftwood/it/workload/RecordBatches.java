package io.raftwood.it.workload;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** Records written and read many at a time, by {@code POST /batch}. */
public final class RecordBatches {
  private static final int STATUS_OK = 200;
  private static final int DELETES_PER_BATCH = 500;
  private static final Duration DELETE_LIMIT = Duration.ofMinutes(2);

  private RecordBatches() {}

  /**
   * Puts {@code records}.
   *
   * @return whether all of them are acknowledged
   */
  public static boolean put(HustdbClient client, List<PackageRecords.Entry> records)
      throws IOException {
    List<JSONObject> lines =
        records.stream()
            .map(record ->
                JSONObject.of(
                    "call", "put", "key64", base64(record.key()), "body64", base64(record.value())))
            .toList();
    return responses(client, lines).stream().allMatch(response -> status(response) == STATUS_OK);
  }

  /**
   * Reads {@code records}.
   *
   * @return those that were not read whole and right: to be asked for one by one
   */
  static List<PackageRecords.Entry> unread(HustdbClient client, List<PackageRecords.Entry> records)
      throws IOException {
    List<JSONObject> lines =
        records.stream()
            .map(record -> JSONObject.of("call", "get", "key64", base64(record.key())))
            .toList();
    List<JSONObject> responses = responses(client, lines);
    List<PackageRecords.Entry> left = new ArrayList<>();
    for (int i = 0; i < records.size(); i++) {
      JSONObject response = responses.get(i);
      boolean right =
          status(response) == STATUS_OK
              && !response.containsKey("stale")
              && Arrays.equals(body(response), records.get(i).value());
      if (!right) {
        left.add(records.get(i));
      }
    }
    return left;
  }

  /** Deletes those of {@code keys} that exist. */
  static void delete(Cluster cluster, List<byte[]> keys) {
    try (HustdbClient client = cluster.client(0, DELETE_LIMIT)) {
      for (int i = 0; i < keys.size(); i += DELETES_PER_BATCH) {
        List<JSONObject> lines =
            keys.subList(i, Math.min(i + DELETES_PER_BATCH, keys.size())).stream()
                .map(key -> JSONObject.of("call", "del", "key64", base64(key)))
                .toList();
        Await.until(
            "a batch of deletes",
            DELETE_LIMIT,
            () -> responses(client, lines).stream().allMatch(RecordBatches::isDeleted),
            cluster::logs);
      }
    }
  }

  private static boolean isDeleted(JSONObject response) {
    return status(response) == STATUS_OK || "not-found".equals(response.getString("error"));
  }

  private static List<JSONObject> responses(HustdbClient client, List<JSONObject> lines)
      throws IOException {
    String body = String.join("\n", lines.stream().map(JSONObject::toString).toList());
    HttpReply reply = client.request("POST", "/batch", body.getBytes(StandardCharsets.US_ASCII));
    if (reply.status() != STATUS_OK) {
      throw new IOException("batch: " + reply.status() + " " + reply.header("Error"));
    }
    List<JSONObject> responses = reply.text().lines().map(JSON::parseObject).toList();
    if (responses.size() != lines.size()) {
      throw new IOException(responses.size() + " answers to " + lines.size() + " lines");
    }
    return responses;
  }

  private static int status(JSONObject response) {
    return response.getIntValue("status");
  }

  private static byte[] body(JSONObject response) {
    String text = response.getString("body");
    if (text != null) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
    String encoded = response.getString("body64");
    return encoded == null ? new byte[0] : Base64.getDecoder().decode(encoded);
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
