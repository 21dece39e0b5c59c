package io.raftwood.bench.torture.workload;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A generator of random transactions on one client's keys, and a model that predicts their
 * responses.
 */
final class TransactionModel {
  /** "Aa" and "BB" have the same hash, so the keys share a slot, and with it a group. */
  private static final List<String> ENDINGS = List.of("AaAa", "AaBB", "BBAa", "BBBB");

  private static final int VALUES = 3;

  private final List<String> keys;
  private final Random random;
  private Map<String, Stored> records = new HashMap<>();

  /**
   * A transaction, which the model has applied already.
   *
   * @param response its lines, as {@link #summary} gives them
   */
  record Asked(String body, List<String> response) {}

  private record Stored(long version, int value) {}

  TransactionModel(String prefix, Random random) {
    this.keys = ENDINGS.stream().map(prefix::concat).toList();
    this.random = random;
  }

  /** What is compared of a response with status 200 or 409. */
  static List<String> summary(HttpReply reply) {
    return reply.status() == 200
        ? reply.text().lines().map(JSON::parseObject).map(TransactionModel::summary).toList()
        : List.of(reply.header("Error").orElse(""));
  }

  private static String summary(JSONObject line) {
    if (line.containsKey("branch")) {
      return line.getString("branch") + " " + line.getIntValue("unmet-line");
    }
    return line.getIntValue("status") == 200
        ? "version "
            + line.get("version")
            + (line.containsKey("body") ? " = " + line.get("body") : "")
        : "status " + line.get("status");
  }

  /** Up to two conditions, and one to three calls in each branch. */
  Asked next() {
    List<JSONObject> lines = new ArrayList<>();
    for (int left = random.nextInt(3); left > 0; left--) {
      lines.add(condition());
    }
    for (String branch : lines.isEmpty() ? List.of("then") : List.of("then", "else")) {
      for (int left = random.nextInt(1, 4); left > 0; left--) {
        lines.add(call(branch));
      }
    }
    return execute(lines);
  }

  /** Reads all keys. */
  Asked look() {
    return execute(keys.stream().map(key -> JSONObject.of("then", "get", "key", key)).toList());
  }

  private JSONObject condition() {
    JSONObject line = onAnyKey(random.nextBoolean() ? "if" : "if-not", "get");
    return switch (random.nextInt(5)) {
      case 0 -> line.fluentPut("ver", random.nextInt(3));
      case 1 -> line.fluentPut("val", random.nextInt(VALUES));
      case 2 -> line.fluentPut("min", random.nextInt(VALUES));
      case 3 -> line.fluentPut("max", random.nextInt(VALUES));
      default -> line;
    };
  }

  private JSONObject call(String branch) {
    int choice = random.nextInt(10);
    if (choice < 5) {
      return onAnyKey(branch, choice < 3 ? "get" : "del");
    }
    JSONObject put = onAnyKey(branch, "put").fluentPut("val", random.nextInt(VALUES));
    return choice == 9 ? put.fluentPut("ver", random.nextInt(1, 3)) : put;
  }

  private JSONObject onAnyKey(String word, String call) {
    return JSONObject.of(word, call, "key", keys.get(random.nextInt(keys.size())));
  }

  private Asked execute(List<JSONObject> lines) {
    String body = String.join("\n", lines.stream().map(JSONObject::toString).toList());
    int unmet = firstUnmet(lines);
    String branch = unmet == 0 ? "then" : "else";
    List<String> response = new ArrayList<>(List.of(branch + " " + unmet));
    Map<String, Stored> changed = new HashMap<>(records);
    for (int number = 1; number <= lines.size(); number++) {
      JSONObject line = lines.get(number - 1);
      if (!line.containsKey(branch)) {
        continue;
      }
      if (line.containsKey("ver") && line.getLongValue("ver") != version(changed, line)) {
        return new Asked(body, List.of("call-refused:line " + number + ": version-conflict"));
      }
      response.add(apply(changed, line.getString(branch), line));
    }
    records = changed;
    return new Asked(body, response);
  }

  /** The number of the first line with a condition that does not hold; 0 if there is none. */
  private int firstUnmet(List<JSONObject> lines) {
    for (int number = 1; number <= lines.size(); number++) {
      JSONObject line = lines.get(number - 1);
      if (line.containsKey(isSo(line) ? "if-not" : "if")) {
        return number;
      }
    }
    return 0;
  }

  private boolean isSo(JSONObject line) {
    if (line.containsKey("ver")) {
      return line.getLongValue("ver") == version(records, line);
    }
    Stored found = records.get(line.getString("key"));
    return found != null
        && found.value == line.getIntValue("val", found.value)
        && found.value >= line.getIntValue("min", found.value)
        && found.value <= line.getIntValue("max", found.value);
  }

  private static long version(Map<String, Stored> state, JSONObject line) {
    Stored found = state.get(line.getString("key"));
    return found == null ? 0 : found.version;
  }

  private static String apply(Map<String, Stored> state, String call, JSONObject line) {
    String key = line.getString("key");
    if (call.equals("put")) {
      state.put(key, new Stored(version(state, line) + 1, line.getIntValue("val")));
    }
    Stored found = call.equals("del") ? state.remove(key) : state.get(key);
    return found == null
        ? "status 404"
        : "version " + found.version + (call.equals("get") ? " = " + found.value : "");
  }
}
