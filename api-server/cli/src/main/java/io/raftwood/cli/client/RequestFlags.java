package io.raftwood.cli.client;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.text.Encoding;
import io.raftwood.cli.text.Output;
import io.raftwood.client.transport.DataPolicy;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options of every command that reads or writes data. */
public class RequestFlags extends ConnectionOptions {
  @Option(
      names = {"-o", "--output"},
      description =
          "Output format: ${COMPLETION-CANDIDATES} (default: table on a terminal, otherwise"
              + " raw). raw: the exact bytes; lists have one record per line, with tabs between"
              + " columns. json: one object per line; bytes that are not UTF-8 are base64, under"
              + " a name that ends in Base64 (valueBase64). table: control characters and invalid"
              + " UTF-8 are shown as \\xNN.")
  private Optional<Output> output = Optional.empty();

  @Option(
      names = "--timeout",
      defaultValue = "30",
      paramLabel = "SECONDS",
      description =
          "Timeout of each request, including retries, 1..300 (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds;

  @Option(
      names = "--encoding",
      defaultValue = "utf8",
      description =
          "Encoding of keys, fields, members and values in arguments: ${COMPLETION-CANDIDATES}"
              + " (default: ${DEFAULT-VALUE}). Input from --file and standard input is never"
              + " decoded.")
  private Encoding encoding;

  /** A request to {@code path} that carries these options: a read, unless they are for writes. */
  public ApiRequest request(String path, Target target) {
    return ApiRequest.read(path, target);
  }

  /** The database to which a {@link CommandSession} sends the requests. */
  public int database() {
    return 0;
  }

  public int timeoutSeconds() {
    if (timeoutSeconds < 1 || timeoutSeconds > DataPolicy.TIMEOUT_MAX.toSeconds()) {
      throw CommandFailedException.usage("--timeout: " + timeoutSeconds + " is not within 1..300");
    }
    return timeoutSeconds;
  }

  /** The output format, whose default depends on whether standard output is a terminal. */
  public Output output(boolean terminal) {
    return output.orElse(terminal ? Output.table : Output.raw);
  }

  /** Decodes an argument by {@code --encoding}; the result may be empty. */
  public Bytes anyBytes(String argument) {
    return encoding.decode(argument);
  }

  /** Decodes a non-empty argument as UTF-8; {@code what} names it in errors. */
  public Bytes text(String what, String argument) {
    return some(what, Encoding.utf8.decode(argument));
  }

  /** Decodes a non-empty argument by {@code --encoding}; {@code what} names it in errors. */
  public Bytes bytes(String what, String argument) {
    return some(what, anyBytes(argument));
  }

  private static Bytes some(String what, Bytes bytes) {
    if (bytes.isEmpty()) {
      throw CommandFailedException.usage(what + " is empty: give at least one byte");
    }
    return bytes;
  }
}
