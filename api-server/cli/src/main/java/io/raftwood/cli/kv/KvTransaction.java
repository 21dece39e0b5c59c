package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.TextLines;
import io.raftwood.bytes.UnreadableTextException;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code raftwood kv txn}. */
@Command(
    name = "txn",
    mixinStandardHelpOptions = true,
    description = {
      "Executes a transaction atomically: the \"then\" commands if all conditions hold,"
          + " otherwise the \"else\" commands.",
      "FILE (- is standard input) has one JSON object per line; see docs/api/txn.md. So has the"
          + " output, whose first line says which branch ran."
    },
    footer = {
      "",
      "  raftwood kv txn - <<'END'",
      "  {\"if-not\":\"exist\",\"key\":\"lock\"}",
      "  {\"then\":\"put\",\"key\":\"lock\",\"val\":\"worker-1\",\"ttl\":30}",
      "  END",
      "",
      "Exit codes: 0 the conditions held, 5 one did not. If a command is rejected, nothing is"
          + " changed: 5 for a version conflict, otherwise 1."
    })
final class KvTransaction implements Callable<Integer> {
  private static final int BYTES_MAX = 1 << 25;
  private static final String HELD = "{\"status\":200,\"branch\":\"then\"";
  private static final Pattern LINE = Pattern.compile("[a-z-]+:(line [0-9]+): (.*)");

  private final StandardStreams streams;
  @Spec private CommandSpec spec;
  @Mixin private WriteOptions options;

  @Parameters(paramLabel = "FILE")
  private String file;

  KvTransaction(StandardStreams streams) {
    this.streams = streams;
  }

  @Override
  public Integer call() {
    ApiRequest request = options.request("/txn", KvTarget.CLUSTER).withBody(Bytes.utf8(text()));
    CommandSession session =
        new CommandSession(options, streams, spec.commandLine().getErr(), this::refusal);
    String response = session.send(request).text();
    response.lines().forEach(session::line);
    session.end();
    return response.startsWith(HELD) ? ExitCode.OK : ExitCode.CONFLICT;
  }

  private String text() {
    try {
      if (file.equals("-")) {
        return text(new TextLines(streams.in(), "standard input", BYTES_MAX));
      }
      try (TextLines lines = TextLines.of(Path.of(file), BYTES_MAX)) {
        return text(lines);
      }
    } catch (UnreadableTextException e) {
      throw new CommandFailedException(ExitCode.FAILED, e.getMessage() + "; nothing was done");
    }
  }

  private String text(TextLines lines) {
    StringBuilder text = new StringBuilder();
    for (Optional<String> line = lines.next(); line.isPresent(); line = lines.next()) {
      text.append(line.get()).append('\n');
      if (text.length() > BYTES_MAX) {
        throw new CommandFailedException(
            ExitCode.FAILED, file + ": a transaction is limited to 32 MiB");
      }
    }
    if (text.toString().isBlank()) {
      throw new CommandFailedException(ExitCode.FAILED, file + ": the transaction is empty");
    }
    return text.toString();
  }

  private CommandFailedException refusal(ApiRequest request, ApiResponse reply) {
    Matcher line = LINE.matcher(reply.error());
    if (!line.matches()) {
      return new KvRefusals().of(request, reply);
    }
    boolean conflict = line.group(2).equals("version-conflict");
    return new CommandFailedException(
        conflict ? ExitCode.CONFLICT : ExitCode.FAILED,
        reply.error(),
        file + ": " + line.group(1) + ": " + line.group(2) + "; nothing was done");
  }
}
