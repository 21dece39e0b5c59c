package io.raftwood.cli.transfer.cluster;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.client.transport.Retry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Calls in {@code database} that may be repeated, through {@code /batch}. Throws {@link
 * CommandFailedException}.
 */
record BatchCalls(CommandSession session, int database) {
  private static final int LINES = 1000;
  private static final int BYTES = 1 << 20;

  /** The errors that answer a call. Any other leaves it open. */
  private static final Set<String> ANSWERS =
      Set.of("not-found", "wrong-kind", "no-such-tree", "compare-failed", "version-conflict");

  /**
   * Makes a call for each of {@code subjects}, and gives the results of each response to {@code
   * answered}. Open calls are made again while others succeed: a response has room for only a few
   * long values.
   */
  <T> void ask(List<T> subjects, Function<T, String> call, Consumer<Map<T, JSONObject>> answered) {
    Deque<T> open = new ArrayDeque<>(subjects);
    while (!open.isEmpty()) {
      List<T> asked = new ArrayList<>();
      StringBuilder body = new StringBuilder();
      while (!open.isEmpty() && asked.size() < LINES && body.length() < BYTES) {
        body.append(call.apply(open.getFirst())).append('\n');
        asked.add(open.removeFirst());
      }
      List<JSONObject> results = send(body.toString());
      Map<T, JSONObject> answers = new LinkedHashMap<>();
      for (int i = 0; i < asked.size(); i++) {
        String error = errorOf(results.get(i));
        if (error == null || ANSWERS.contains(error)) {
          answers.put(asked.get(i), results.get(i));
        } else {
          open.add(asked.get(i));
        }
      }
      if (answers.isEmpty()) {
        throw failure(results.get(0));
      }
      answered.accept(answers);
    }
  }

  private List<JSONObject> send(String lines) {
    ApiRequest request =
        ApiRequest.post("/batch", Target.CLUSTER, Retry.SEQUENTIAL)
            .in(database)
            .withBody(Bytes.utf8(lines));
    return session
        .send(request)
        .body()
        .toUtf8()
        .lines()
        .map(line -> JSON.parseObject(line))
        .toList();
  }

  /** A node of release 1.3 serves a read of a batch from a stale replica if it has no leader. */
  private static String errorOf(JSONObject result) {
    return result.getBooleanValue("stale") ? "no-quorum" : result.getString("error");
  }

  private static CommandFailedException failure(JSONObject result) {
    String error = errorOf(result);
    return new CommandFailedException(
        error.equals("outcome-unknown") ? ExitCode.UNKNOWN : ExitCode.FAILED,
        result.getIntValue("status") == 403
            ? "tables and trees also need the roles read and write"
            : "a call on a table or tree failed with " + error + "; run the command again");
  }
}
