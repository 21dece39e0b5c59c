package io.raftwood.cli.transfer.hustdb;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** hustdb's routing table: which two nodes hold a record. Immutable. */
final class Routing {
  private static final int BUCKETS = 1024;

  private final List<String> nodes = new ArrayList<>();
  private final Masters[] buckets = new Masters[BUCKETS];

  /** Two nodes by their numbers, in the order in which clients' reads ask them. */
  record Masters(int first, int second) {}

  /**
   * Reads the response of {@code /get_table}.
   *
   * @throws CommandFailedException if it is none, or the cluster is being resized
   */
  Routing(String table) {
    JSONArray ranges =
        JSON.isValidObject(table) ? JSON.parseObject(table).getJSONArray("table") : null;
    for (JSONObject range :
        ranges == null ? List.<JSONObject>of() : ranges.toList(JSONObject.class)) {
      if (range.containsKey("increase") || range.containsKey("decrease")) {
        throw new CommandFailedException(
            ExitCode.FAILED,
            "hustdb's table has 'increase' or 'decrease': finish that change first");
      }
      JSONArray bounds = range.getJSONObject("item").getJSONArray("key");
      JSONArray pair = range.getJSONObject("item").getJSONArray("val");
      Masters masters = new Masters(number(pair.getString(0)), number(pair.getString(1)));
      Arrays.fill(buckets, bounds.getIntValue(0), bounds.getIntValue(1), masters);
    }
    if (Arrays.asList(buckets).contains(null)) {
      throw new CommandFailedException(
          ExitCode.FAILED, "the response to /get_table is not a table of hustdb");
    }
  }

  private int number(String node) {
    if (!nodes.contains(node)) {
      nodes.add(node);
    }
    return nodes.indexOf(node);
  }

  /** Their addresses, by number. */
  List<String> nodes() {
    return List.copyOf(nodes);
  }

  /** Whether a range has only masters that are {@code down}. */
  boolean losesRange(Set<Integer> down) {
    return Stream.of(buckets)
        .anyMatch(pair -> down.contains(pair.first) && down.contains(pair.second));
  }

  /** The masters of {@code id}, each with the set of the spellings that lead to them. */
  Map<Masters, Integer> mastersOf(RecordId id) {
    if (id.kind() == RecordKind.SORTED_SET_MEMBER) {
      return Map.of(mastersOf(id.table()), Spelling.ANY);
    }
    if (id.kind() == RecordKind.SET_MEMBER || Spelling.isUnique(id.name())) {
      return Map.of(mastersOf(id.name()), Spelling.ANY);
    }
    Map<Masters, Integer> all = new LinkedHashMap<>();
    for (Spelling spelling : Spelling.ALL) {
      all.merge(mastersOf(Bytes.utf8(spelling.of(id.name()))), spelling.bit(), (a, b) -> a | b);
    }
    return all;
  }

  private Masters mastersOf(Bytes text) {
    int hash = 0;
    for (int i = 0; i < text.length() && text.at(i) != 0; i++) {
      hash = hash * 31 + text.at(i);
    }
    return buckets[hash & (BUCKETS - 1)];
  }
}
