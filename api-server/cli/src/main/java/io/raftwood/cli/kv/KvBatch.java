package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.TextLines;
import io.raftwood.bytes.UnreadableTextException;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.json.JsonMember;
import io.raftwood.json.JsonObjectText;
import io.raftwood.json.MalformedJsonException;
import io.raftwood.server.http.call.Guard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code raftwood kv batch}. */
@Command(
    name = "batch",
    mixinStandardHelpOptions = true,
    description = {
      "Executes the commands in FILE (- is standard input), one JSON object per line, and prints"
          + " one result per line. See docs/api/batch.md for the format.",
      "Hundreds of lines are sent in one request, which is many times faster than separate"
          + " commands."
    },
    footer = {
      "",
      "  raftwood kv batch orders.jsonl >answers.jsonl",
      "  seq 1000 | jq -c '{call:\"put\", key:\"n:\\(.)\", val:.}' | raftwood kv batch -",
      "",
      "Without --atomic, each line succeeds or fails independently. Exit code 1 if any failed."
          + " Writes get idempotency keys, so a retry does not apply them twice."
    })
final class KvBatch implements Callable<Integer> {
  private static final int LINES_MAX = 1000;
  private static final int PART_CHARACTERS = 1 << 20;

  /** The size limit of a request body. */
  private static final int LINE_BYTES_MAX = 1 << 25;

  private static final String KEY = "idempotency-key";
  private static final Pattern LINE =
      Pattern.compile("(malformed-line|call-refused):line ([0-9]{1,4}): (.*)");
  private static final Pattern DONE = Pattern.compile("\\{\"status\":200(?!,\"error\").*");

  private final StandardStreams streams;
  @Spec private CommandSpec spec;
  @Mixin private DataFlags options;

  @Option(
      names = "--atomic",
      description = "Apply all lines or none: at most 512 lines, all writes, all in one group.")
  private boolean atomic;

  @Parameters(paramLabel = "FILE")
  private String file;

  private final String key = WriteOptions.randomKey();
  private final StringBuilder part = new StringBuilder();

  /** The file's line numbers of the pending lines; blank lines are not sent. */
  private final List<Long> numbers = new ArrayList<>();

  private long done;
  private long sent;
  private long failed;

  KvBatch(StandardStreams streams) {
    this.streams = streams;
  }

  @Override
  public Integer call() {
    CommandSession session =
        new CommandSession(options, streams, spec.commandLine().getErr(), this::refusal);
    try {
      if (file.equals("-")) {
        run(session, new TextLines(streams.in(), "standard input", LINE_BYTES_MAX));
      } else {
        try (TextLines lines = TextLines.of(Path.of(file), LINE_BYTES_MAX)) {
          run(session, lines);
        }
      }
    } catch (UnreadableTextException e) {
      throw new CommandFailedException(ExitCode.FAILED, e.getMessage() + "; " + progress());
    }
    if (failed > 0) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          failed
              + " of "
              + sent
              + " lines failed: see the errors in their results, and docs/api/outcomes.md");
    }
    return ExitCode.OK;
  }

  private void run(CommandSession session, TextLines lines) {
    for (Optional<String> line = lines.next(); line.isPresent(); line = lines.next()) {
      if (line.get().isBlank()) {
        continue;
      }
      part.append(keyed(line.get(), lines.lines())).append('\n');
      numbers.add(lines.lines());
      if (!atomic && (numbers.size() == LINES_MAX || part.length() >= PART_CHARACTERS)) {
        send(session);
      }
    }
    if (!numbers.isEmpty()) {
      send(session);
    }
  }

  /** Adds an idempotency key to the line, unless it has one or is an empty object. */
  private String keyed(String line, long number) {
    try {
      List<JsonMember> call = JsonObjectText.members(line);
      if (call.isEmpty() || call.stream().map(JsonMember::name).anyMatch(KvBatch::namesKey)) {
        return line;
      }
      String open = line.substring(0, line.lastIndexOf('}'));
      return open + ",\"" + KEY + "\":\"" + key + "-" + number + "\"}";
    } catch (MalformedJsonException e) {
      throw malformed("", number, e.getMessage());
    }
  }

  /** Also matches base64 and misspelled names: adding a key would hide them from the node. */
  private static boolean namesKey(String field) {
    return Guard.IDEMPOTENCY_KEY.isMeantBy(field.replaceFirst("64$", ""));
  }

  private void send(CommandSession session) {
    ApiRequest request = ApiRequest.read("/batch", KvTarget.CLUSTER).writing();
    ApiRequest whole = atomic ? request.with("atomic", "true") : request;
    ApiResponse reply = session.send(whole.withBody(Bytes.utf8(part.toString())));
    reply
        .body()
        .toUtf8()
        .lines()
        .forEach(response -> {
          failed += DONE.matcher(response).matches() ? 0 : 1;
          session.line(response);
        });
    session.end();
    sent += numbers.size();
    done = numbers.getLast();
    numbers.clear();
    part.setLength(0);
  }

  private CommandFailedException refusal(ApiRequest request, ApiResponse reply) {
    Matcher line = LINE.matcher(reply.error());
    if (!line.matches()) {
      return new KvRefusals().of(request, reply);
    }
    long number = numbers.get(Integer.parseInt(line.group(2)) - 1);
    if (line.group(1).equals("malformed-line")) {
      return malformed(reply.error(), number, line.group(3));
    }
    return new CommandFailedException(
        ExitCode.FAILED,
        reply.error(),
        "%s: line %d: %s; %s".formatted(file, number, line.group(3), progress()));
  }

  private CommandFailedException malformed(String token, long line, String why) {
    return new CommandFailedException(
        ExitCode.FAILED,
        token,
        "%s: line %d: %s; %s: fix the line and continue after line %d"
            .formatted(file, line, why, progress(), done));
  }

  private String progress() {
    return done == 0 ? "nothing was done" : "lines 1 to " + done + " were executed";
  }
}
