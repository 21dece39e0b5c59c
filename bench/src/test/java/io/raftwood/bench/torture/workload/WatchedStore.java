package io.raftwood.bench.torture.workload;

import io.raftwood.bench.fixtures.LoopbackServer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Answers like a node whose records can be written and watched, but not read. Each answer to {@code
 * /watch} ends with what there is, as that of a node that stops; a cursor is a number of changes.
 */
final class WatchedStore {
  private static final String TREE_DONE = "{\"status\":\"success\",\"code\":0,\"data\":\"1.1\"}";

  private final int dropped;
  private final List<String> changes = new ArrayList<>();
  private final Map<String, Integer> versions = new HashMap<>();
  private final Map<String, String> present = new LinkedHashMap<>();
  private int made;

  /** Nobody is told of the {@code dropped}th change; 0: everybody of all. */
  WatchedStore(int dropped) {
    this.dropped = dropped;
  }

  /** The answer to a whole request. */
  synchronized String response(String request) {
    String target = request.split(" ", 3)[1];
    String body = request.substring(request.indexOf("\r\n\r\n") + 4);
    String path = target.split("\\?", 2)[0];
    Map<String, String> given = parameters(target.substring(target.indexOf('?') + 1));
    return switch (path) {
      case "/watch" -> watch(given, request);
      case "/put" -> write("key", given.get("key"), "", body);
      case "/del" -> write("key", given.get("key"), "", null);
      case "/hset" -> write("hash", given.get("key"), given.get("tb"), body);
      case "/hdel" -> write("hash", given.get("key"), given.get("tb"), null);
      case "/sadd" -> write("set", body, given.get("tb"), "");
      case "/srem" -> write("set", body, given.get("tb"), null);
      case "/zadd" -> write("zset", body, given.get("tb"), given.get("score"));
      case "/zrem" -> write("zset", body, given.get("tb"), null);
      default -> tree(path, parameters(body));
    };
  }

  private String tree(String path, Map<String, String> form) {
    if (!path.equals("/dt/create")) {
      write("tree", form.get("key"), form.get("tree_id"), form.get("value"));
    }
    return LoopbackServer.response("200 OK", TREE_DONE);
  }

  private String write(String kind, String name, String table, String value) {
    String record = kind + table + "/" + name;
    int version = versions.merge(record, value == null ? 0 : 1, Integer::sum);
    String change =
        "{\"op\":\"%s\",\"kind\":\"%s\"%s,\"key\":\"%s\"%s%s"
            .formatted(
                value == null ? "del" : "put",
                kind,
                table.isEmpty() ? "" : ",\"tb\":\"" + table + "\"",
                base64(name),
                value == null ? ",\"why\":\"deleted\"" : shown(kind, value),
                kind.equals("tree") ? "" : ",\"ver\":" + version);
    made++;
    if (made != dropped) {
      changes.add(change);
    }
    present.remove(record);
    if (value == null) {
      versions.remove(record);
    } else {
      present.put(record, change);
    }
    return LoopbackServer.response("200 OK\r\nVersion: " + version, "");
  }

  private static String shown(String kind, String value) {
    return switch (kind) {
      case "set" -> "";
      case "zset" -> ",\"val\":\"" + value + "\"";
      default -> ",\"val\":\"" + base64(value) + "\"";
    };
  }

  private String watch(Map<String, String> given, String request) {
    String from = given.get("from");
    List<String> lines = new ArrayList<>();
    int first = changes.size();
    if (from.equals("start")) {
      present.values().forEach(record -> lines.add(record + "}"));
      lines.add("{\"op\":\"synced\",\"cursor\":\"" + first + "\"}");
    } else if (!from.equals("now")) {
      first = Integer.parseInt(from);
    }
    for (int at = first; at < changes.size(); at++) {
      lines.add(changes.get(at) + ",\"cursor\":\"" + (at + 1) + "\"}");
    }
    if (given.containsKey("wait")) {
      String all = String.join(",", lines);
      String body = "{\"changes\":[" + all + "],\"cursor\":\"" + changes.size() + "\"}";
      return LoopbackServer.response("200 OK", body);
    }
    boolean events = request.contains("text/event-stream");
    return LoopbackServer.response(
        "200 OK",
        lines.stream()
            .map(line -> events ? "id: 1\ndata: " + line + "\n\n" : line + "\n")
            .collect(Collectors.joining()));
  }

  private static Map<String, String> parameters(String text) {
    Map<String, String> all = new HashMap<>();
    for (String pair : text.split("&")) {
      String[] parts = pair.split("=", 2);
      all.put(parts[0], parts.length < 2 ? "" : parts[1].replace("%3A", ":"));
    }
    return all;
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.ISO_8859_1));
  }
}
