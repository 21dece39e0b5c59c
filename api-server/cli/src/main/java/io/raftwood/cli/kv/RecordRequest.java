package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.text.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * A request about one record. Each {@code print} method sends it, prints the response and returns
 * the exit code, or throws {@link CommandFailedException}.
 *
 * @param names what a row of output begins with
 */
record RecordRequest(CommandSession session, ApiRequest request, List<Cell> names) {
  private static final String DIVERGED =
      "raftwood: two replicas hold different copies of %s: see docs/operations/cluster.md, Divergence";

  RecordRequest with(String name, Object value) {
    return new RecordRequest(session, request.with(name, value.toString()), names);
  }

  /** With the argument {@code TIME} as the time to live. */
  RecordRequest expiring(String time) {
    return with("expires-in", TimeToLive.seconds("TIME", time));
  }

  RecordRequest withBody(Bytes body) {
    return new RecordRequest(session, request.withBody(body), names);
  }

  int printValue() {
    ApiResponse reply = session.send(request);
    return print(reply, Cell.of("value", reply.body()), reply.version());
  }

  /** Prints a response that is an integer, in the column {@code name}. */
  int printNumber(String name) {
    ApiResponse reply = session.send(request);
    return print(reply, Cell.of(name, KvSession.whole(reply)), reply.version());
  }

  int printVersion() {
    ApiResponse reply = session.send(request);
    return print(reply, version(reply), OptionalLong.empty());
  }

  /** Raw output is empty. */
  int printOk() {
    session.absent(row(session.send(request), Cell.of("ok", true)));
    return ExitCode.OK;
  }

  /** Raw output is the version, or empty if the record does not exist. */
  int printExistence() {
    try {
      ApiResponse reply = session.send(request);
      List<Cell> row = row(reply, Cell.of("exists", true));
      row.add(version(reply));
      session.one(row, version(reply));
      return ExitCode.OK;
    } catch (CommandFailedException e) {
      if (e.exitCode() != ExitCode.NOT_FOUND) {
        throw e;
      }
      session.absent(row(Cell.of("exists", false)));
      return e.exitCode();
    }
  }

  /** Prints the record if two replicas agree about it, and otherwise both copies. */
  int printComparison(boolean hasValue) {
    ApiResponse reply = session.send(request);
    Bytes body = reply.body();
    if (!reply.diverged()) {
      return hasValue
          ? print(reply, Cell.of("value", body), reply.version())
          : print(reply, version(reply), OptionalLong.empty());
    }
    // Equal values come once, without an offset.
    ApiResponse.Copies copies = reply.copies();
    int offset = (int) Math.min(body.length(), copies.offset().orElse(0));
    Bytes first = copies.offset().isPresent() ? body.slice(0, offset) : body;
    long version = reply.version().orElse(0);
    printCopy(1, copies.version1().orElse(version), hasValue, first);
    printCopy(2, copies.version2().orElse(version), hasValue, body.slice(offset));
    session.end();
    session.warn(DIVERGED.formatted(request.target().text()));
    return ExitCode.DIVERGED;
  }

  private void printCopy(int number, long version, boolean hasValue, Bytes value) {
    List<Cell> row = row(Cell.of("copy", number), Cell.of("version", version));
    if (hasValue) {
      row.add(Cell.of("value", value));
    }
    session.row(row);
  }

  private int print(ApiResponse reply, Cell main, OptionalLong version) {
    List<Cell> row = version.isPresent() ? row(reply, version(reply)) : row(reply);
    row.add(main);
    session.one(row, main);
    return ExitCode.OK;
  }

  private static Cell version(ApiResponse reply) {
    return Cell.of("version", reply.version().orElse(0));
  }

  private List<Cell> row(ApiResponse reply, Cell... cells) {
    List<Cell> row = row(cells);
    reply.revision().ifPresent(revision -> row.add(Cell.of("revision", revision)));
    reply.ttl().ifPresent(seconds -> row.add(Cell.of("ttl", seconds)));
    return row;
  }

  private List<Cell> row(Cell... cells) {
    List<Cell> row = new ArrayList<>(names);
    row.addAll(List.of(cells));
    return row;
  }
}
