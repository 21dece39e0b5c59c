package io.raftwood.bench.torture.cluster;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.torture.network.NodePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** One node's admin and service endpoints; a connection for each call. */
final class AdminEndpoints {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(20);
  private static final Pattern SPARE = Pattern.compile("^(?!No )\\w+ nodes? may fail");
  private static final byte[] NO_BODY = new byte[0];

  private final NodePorts address;

  AdminEndpoints(NodePorts address) {
    this.address = address;
  }

  /** Whether {@code /readyz} says 200. */
  boolean ready() throws IOException {
    try (HustdbClient client = new HustdbClient(address.http(), TIMEOUT)) {
      return client.request("GET", "/readyz", NO_BODY).status() == 200;
    }
  }

  /** The summary of {@code /health}, if that says that a node may fail. */
  Optional<String> spare() throws IOException {
    JSONObject health = JSON.parseObject(ask("GET", "/health", TIMEOUT));
    String summary = health.getString("summary");
    boolean spare = health.getIntValue("mayFail") > 0 || SPARE.matcher(summary).find();
    return spare ? Optional.of(summary) : Optional.empty();
  }

  /** What the node knows of all replicas. */
  List<ObservedReplica> replicas() throws IOException {
    try {
      JSONArray all =
          JSON.parseObject(ask("GET", "/admin/status", TIMEOUT)).getJSONArray("replicas");
      List<ObservedReplica> replicas = new ArrayList<>();
      for (int i = 0; all != null && i < all.size(); i++) {
        JSONObject one = all.getJSONObject(i);
        replicas.add(
            new ObservedReplica(
                one.getString("node"),
                one.getString("group"),
                one.getString("role"),
                one.getLongValue("term"),
                one.getLongValue("appliedIndex")));
      }
      return replicas;
    } catch (JSONException e) {
      throw new IOException("/admin/status is not JSON", e);
    }
  }

  /** Hashes the replicas of each group at one log index. */
  List<GroupHashes> check() throws IOException {
    try {
      JSONArray groups = JSON.parseArray(ask("POST", "/admin/check", CHECK_TIMEOUT));
      List<GroupHashes> hashes = new ArrayList<>();
      for (int i = 0; i < groups.size(); i++) {
        hashes.add(GroupHashes.parse(groups.getJSONObject(i)));
      }
      return hashes;
    } catch (JSONException e) {
      throw new IOException("/admin/check is not JSON", e);
    }
  }

  /** The desired and actual placement of all groups. */
  List<ObservedPlacement> groups() throws IOException {
    try {
      JSONArray groups = JSON.parseArray(ask("GET", "/admin/groups", TIMEOUT));
      List<ObservedPlacement> placements = new ArrayList<>();
      for (int i = 0; i < groups.size(); i++) {
        placements.add(ObservedPlacement.parse(groups.getJSONObject(i)));
      }
      return placements;
    } catch (JSONException e) {
      throw new IOException("/admin/groups is not JSON", e);
    }
  }

  /** Requests a leadership transfer; throws if it is rejected or fails. */
  void transfer(String group, String node) throws IOException {
    ask("POST", "/admin/leader/transfer?group=" + group + "&node=" + node, TIMEOUT);
  }

  /** Requests a group's voters; throws if that is rejected or fails. */
  void place(String group, List<String> voters, boolean force) throws IOException {
    String query = "group=" + group + "&voters=" + String.join(",", voters) + "&force=" + force;
    ask("POST", "/admin/groups/place?" + query, TIMEOUT);
  }

  /** Requests a change of a node; throws if that is rejected or fails. */
  void change(String verb, String node) throws IOException {
    ask("POST", "/admin/nodes/" + verb + "?force=true&end-history=true&node=" + node, TIMEOUT);
  }

  /** Begins a split; throws if it is rejected or fails. */
  void split(String group, int cut) throws IOException {
    ask(
        "POST",
        "/admin/split?group=" + group + "&slot=" + cut + "&force=true&end-history=true",
        TIMEOUT);
  }

  /** Begins to pin a database, or without a slot to unpin it; throws if that is rejected. */
  void pin(int database, OptionalInt slot) throws IOException {
    String change = slot.isPresent() ? "pin?slot=" + slot.getAsInt() + "&" : "unpin?";
    ask("POST", "/admin/databases/" + change + "force=true&database=" + database, TIMEOUT);
  }

  void evictAbove(int database, long bytes) throws IOException {
    ask(
        "POST",
        "/admin/databases/limit?policy=allkeys-lru&database=" + database + "&limit=" + bytes,
        TIMEOUT);
  }

  JSONObject databases() throws IOException {
    return JSON.parseObject(ask("GET", "/admin/databases", TIMEOUT));
  }

  /** Whether no group is splitting, trimming or moving. */
  boolean growthDone() throws IOException {
    return JSON.parseObject(ask("GET", "/admin/growth", SNAPSHOT_TIMEOUT)).getBooleanValue("done");
  }

  String metrics() throws IOException {
    return ask("GET", "/metrics", TIMEOUT);
  }

  void snapshot() throws IOException {
    ask("POST", "/admin/snapshot", SNAPSHOT_TIMEOUT);
  }

  private String ask(String method, String target, Duration timeout) throws IOException {
    try (HustdbClient client = new HustdbClient(address.http(), timeout)) {
      HttpReply reply = client.request(method, target, NO_BODY);
      if (reply.status() != 200) {
        throw new IOException(
            target
                + " answered "
                + reply.status()
                + " "
                + reply.header("Error").orElseGet(reply::text));
      }
      return reply.text();
    }
  }
}
