package io.raftwood.cli.tree;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.Cell;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The session of a {@code tree} command, which sends requests and prints results. Methods throw
 * {@link io.raftwood.cli.command.CommandFailedException}. Not thread-safe.
 */
final class TreeSession {
  private final CommandSession call;

  TreeSession(DataFlags options, StandardStreams streams, PrintWriter err) {
    this.call = new CommandSession(options, streams, err, new TreeRefusals());
  }

  /** Returns the envelope of the successful response. */
  JSONObject send(ApiRequest request) {
    ApiResponse reply = call.send(request);
    JSONObject envelope = JSON.parseObject(reply.text());
    if (envelope == null || !envelope.containsKey("data")) {
      throw new JSONException(reply.endpoint() + " returned a response that is not a DT envelope");
    }
    return envelope;
  }

  /** Prints the single result and returns the exit code; raw output has only {@code main}. */
  int one(Cell main, Cell... before) {
    List<Cell> row = new ArrayList<>(List.of(before));
    row.add(main);
    call.one(row, main);
    return ExitCode.OK;
  }

  /** Prints a row; {@link #end} must follow the last one. */
  void row(List<Cell> row) {
    call.row(row);
  }

  /** Prints a line in any output format; {@link #end} must follow the last one. */
  void line(String text) {
    call.line(text);
  }

  /** Flushes the output. */
  void end() {
    call.end();
  }

  /** A cell for a string from a response, which may be null. */
  static Cell text(String name, String text) {
    return text == null ? Cell.none(name) : Cell.of(name, Bytes.utf8(text));
  }
}
