package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.call.ApiRefusals;
import io.raftwood.cli.call.CallOptions;
import io.raftwood.cli.call.CallReply;
import io.raftwood.cli.call.CallRequest;
import io.raftwood.cli.call.CallSession;
import io.raftwood.cli.command.CallStreams;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.text.Cell;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Function;

/**
 * One command: sends its requests and prints what comes of them. The methods return the exit code
 * and throw {@link CommandFailedException}. For one thread.
 */
final class KvSession {
  private final CallOptions options;
  private final CallSession call;

  KvSession(CallOptions options, CallStreams streams, PrintWriter err, ApiRefusals refusals) {
    this.options = options;
    this.call = new CallSession(options, streams, err, refusals);
  }

  RecordRequest request(String path, RecordRef record) {
    CallRequest request = options.request(path, record.target());
    return new RecordRequest(call, record.parameters().apply(request), record.cells());
  }

  /** The answer that is a success; says so if it is stale. */
  CallReply send(CallRequest request) {
    return call.send(request);
  }

  void warn(String line) {
    call.warn(line);
  }

  /** Prints a number that stands for itself. */
  int total(String name, long number) {
    Cell cell = Cell.of(name, number);
    call.one(List.of(cell), cell);
    return ExitCode.OK;
  }

  /** A walk that prints what {@code toRow} makes of each record, page by page. */
  Listing listing(Function<Listed, List<Cell>> toRow) {
    return new Listing(this::send, record -> call.row(toRow.apply(record)), call::end);
  }

  /** Prints a row; {@link #end} must follow the last one. */
  void row(List<Cell> row) {
    call.row(row);
  }

  void end() {
    call.end();
  }

  /** The whole number that {@code reply} consists of. */
  static long whole(CallReply reply) {
    Bytes body = reply.body();
    try {
      return Long.parseLong(body.toUtf8().strip());
    } catch (NumberFormatException e) {
      throw new CommandFailedException(
          ExitCode.FAILED, "", reply.endpoint() + " returned a response that is not a number");
    }
  }
}
