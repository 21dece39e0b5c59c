package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRefusals;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.Cell;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Function;

/**
 * The session of a {@code kv} command, which sends requests and prints results. The methods return
 * the exit code and throw {@link CommandFailedException}. Not thread-safe.
 */
final class KvSession {
  private final DataFlags options;
  private final CommandSession call;

  KvSession(DataFlags options, StandardStreams streams, PrintWriter err, ApiRefusals refusals) {
    this.options = options;
    this.call = new CommandSession(options, streams, err, refusals);
  }

  RecordRequest request(String path, RecordRef record) {
    ApiRequest request = options.request(path, record.target());
    return new RecordRequest(call, record.parameters().apply(request), record.cells());
  }

  int database() {
    return call.database();
  }

  /** Returns the successful response. */
  ApiResponse send(ApiRequest request) {
    return call.send(request);
  }

  /** As {@link CommandSession#sendOnce}. */
  ApiResponse sendOnce(ApiRequest request) {
    return call.sendOnce(request);
  }

  void warn(String line) {
    call.warn(line);
  }

  /** Prints a number as the command's only result. */
  int total(String name, long number) {
    return one(Cell.of(name, number));
  }

  /** Prints the one result of a command. */
  int one(Cell cell) {
    call.one(List.of(cell), cell);
    return ExitCode.OK;
  }

  /** A listing that prints each record as {@code toRow} formats it, page by page. */
  Listing listing(Function<ListedRecord, List<Cell>> toRow) {
    return new Listing(this::send, record -> call.row(toRow.apply(record)), call::end);
  }

  /** Prints a row; {@link #end} must follow the last one. */
  void row(List<Cell> row) {
    call.row(row);
  }

  void end() {
    call.end();
  }

  /** Parses the body of {@code reply} as an integer. */
  static long whole(ApiResponse reply) {
    Bytes body = reply.body();
    try {
      return Long.parseLong(body.toUtf8().strip());
    } catch (NumberFormatException e) {
      throw new CommandFailedException(
          ExitCode.FAILED, "", reply.endpoint() + " returned a response that is not a number");
    }
  }
}
