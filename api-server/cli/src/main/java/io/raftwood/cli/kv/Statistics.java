package io.raftwood.cli.kv;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.text.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code raftwood kv stat}: the record counts of each node in turn. Not thread-safe. */
final class Statistics {
  private final KvSession session;
  private boolean incomplete;

  Statistics(KvSession session) {
    this.session = session;
  }

  /** Prints the statistics of {@code table}, or of everything, and returns the exit code. */
  int print(Optional<String> table, boolean tables) {
    if (table.isPresent() && tables) {
      throw CommandFailedException.usage("give either TABLE or --tables, not both");
    }
    Target target = table.map(KvTarget::table).orElse(KvTarget.CLUSTER);
    long nodes = KvSession.whole(session.send(ApiRequest.read("/peer_count", target)));
    Optional<CommandFailedException> absent = Optional.empty();
    boolean found = false;
    for (long peer = 0; peer < nodes; peer++) {
      ApiRequest request =
          ApiRequest.read(tables ? "/stat_all" : "/stat", target).with("peer", peer);
      try {
        ApiResponse reply =
            session.send(table.map(name -> request.withPlain("tb", name)).orElse(request));
        print(peer, JSON.parse(reply.text()));
        found = true;
      } catch (CommandFailedException e) {
        if (e.exitCode() == ExitCode.NOT_FOUND) {
          absent = Optional.of(e);
        } else {
          warn(peer, e);
        }
      }
    }
    session.end();
    if (!found && !incomplete && absent.isPresent()) {
      throw absent.get();
    }
    return incomplete ? ExitCode.UNAVAILABLE : ExitCode.OK;
  }

  private void warn(long peer, CommandFailedException e) {
    if (!e.token().equals("node-unavailable")) {
      throw e;
    }
    incomplete = true;
    session.warn(
        "raftwood: warning: peer "
            + peer
            + " does not respond; 'raftwood admin status' lists the nodes");
  }

  private void print(long peer, Object response) {
    List<Object> parts =
        response instanceof JSONArray array ? List.copyOf(array) : List.of(response);
    for (Object part : parts) {
      if (!(part instanceof JSONObject object)) {
        throw new JSONException("the statistics are not a JSON object");
      }
      JSONObject totals = object.getJSONObject("TOTALIZE");
      if (totals == null) {
        String kind = kind(object.getString("type"));
        session.row(row(peer, object.getString("table"), kind, object));
      } else {
        session.row(row(peer, "-", "keys", totals.getJSONObject("KVPAIR")));
        session.row(row(peer, "-", "hashes", totals.getJSONObject("HASHTABLE")));
      }
    }
  }

  private static String kind(String letter) {
    return switch (String.valueOf(letter)) {
      case "H" -> "hash";
      case "S" -> "set";
      case "Z" -> "zset";
      default -> String.valueOf(letter);
    };
  }

  private static List<Cell> row(long peer, String table, String kind, JSONObject figures) {
    if (figures == null || table == null) {
      throw new JSONException("the statistics are missing");
    }
    List<Cell> row = new ArrayList<>();
    row.add(Cell.of("peer", peer));
    row.add(Cell.of("table", Bytes.utf8(table)));
    row.add(Cell.of("kind", Bytes.utf8(kind)));
    row.add(Cell.of("count", figures.getLongValue("count")));
    row.add(optional(figures, "size"));
    row.add(optional(figures, "capacity"));
    return row;
  }

  /** Sets and sorted sets have no sizes. */
  private static Cell optional(JSONObject figures, String name) {
    Long number = figures.getLong(name);
    return number == null ? Cell.none(name) : Cell.of(name, number);
  }
}
