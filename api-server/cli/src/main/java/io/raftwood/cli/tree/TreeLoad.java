package io.raftwood.cli.tree;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.TextLines;
import io.raftwood.bytes.UnreadableTextException;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.Cell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code raftwood tree load}. */
@Command(
    name = "load",
    mixinStandardHelpOptions = true,
    description = {
      "Inserts an entry for each line of FILE (- is standard input), and prints the numbers of"
          + " lines, inserted keys and existing keys. An existing key keeps its value.",
      "A line is: key, tab, value, both percent-encoded (%%09 for a tab, %%0A for a line feed,"
          + " %%0D for a carriage return, %%25 for %%; other characters need no encoding, except"
          + " control characters)."
    },
    footer = {
      "",
      "  raftwood tree load words --create --plain /usr/share/dict/words",
      "  raftwood tree range words --encoded | raftwood tree load copy --create -",
      "",
      "The file is sent in parts, in order; a terminal shows the progress. The command stops at"
          + " the first malformed line and prints its number. All earlier parts are then loaded,"
          + " and nothing of the part with that line. Fix the line and load the whole file again:"
          + " existing keys are only counted. Do the same if the outcome of a part is unknown"
          + " (exit code 6)."
    })
final class TreeLoad implements Callable<Integer> {
  private static final int LINES_MAX = 100_000;
  private static final Pattern LINE = Pattern.compile("line ([0-9]{1,9}): (.*)");

  private final StandardStreams streams;
  @Spec private CommandSpec spec;
  @Mixin private DataFlags options;

  @Option(
      names = "--plain",
      description = "Lines are plain text, not percent-encoded: a key, or key, tab, value.")
  private boolean plain;

  @Option(
      names = "--value",
      paramLabel = "VALUE",
      defaultValue = "",
      description = "The value for lines without a tab, with --plain (default: empty).")
  private String value;

  @Option(names = "--create", description = "Create the tree if it does not exist.")
  private boolean create;

  @Option(
      names = "--part-lines",
      paramLabel = "N",
      defaultValue = "10000",
      description =
          "Maximum number of lines in a part, 1..100000; a part also ends at 1 MiB (default:"
              + " ${DEFAULT-VALUE}).")
  private int partLines;

  @Parameters(index = "0", paramLabel = "TREE")
  private String tree;

  @Parameters(index = "1", paramLabel = "FILE")
  private String file;

  TreeLoad(StandardStreams streams) {
    this.streams = streams;
  }

  @Override
  public Integer call() {
    if (partLines < 1 || partLines > LINES_MAX) {
      throw CommandFailedException.usage("--part-lines: " + partLines + " is not within 1..100000");
    }
    if (!plain && !value.isEmpty()) {
      throw CommandFailedException.usage("--value is for lines without a tab: give --plain too");
    }
    Bytes name = options.text("TREE", tree);
    LoadChunks.LineSyntax form = new LoadChunks.LineSyntax(plain, options.anyBytes(value));
    TreeSession session = new TreeSession(options, streams, spec.commandLine().getErr());
    if (file.equals("-")) {
      TextLines lines = new TextLines(streams.in(), "standard input", LoadChunks.LINE_MAX);
      return load(session, name, new LoadChunks(lines, form, partLines), progress(-1));
    }
    Path path = Path.of(file);
    try (TextLines lines = TextLines.of(path, LoadChunks.LINE_MAX)) {
      long size = Files.isRegularFile(path) ? path.toFile().length() : -1;
      return load(session, name, new LoadChunks(lines, form, partLines), progress(size));
    }
  }

  private LoadProgress progress(long size) {
    return new LoadProgress(
        spec.commandLine().getErr(),
        streams.errTerminal().getAsBoolean(),
        size < 0 ? OptionalLong.empty() : OptionalLong.of(size));
  }

  private int load(TreeSession session, Bytes name, LoadChunks chunks, LoadProgress progress) {
    String key = WriteOptions.randomKey();
    long lines = 0;
    long inserted = 0;
    long existing = 0;
    try {
      // A file that cannot be read must not leave an empty tree behind.
      var first = chunks.next();
      if (create) {
        session.send(write("create", name, WriteOptions.randomKey()).withField("tree_id", name));
      }
      for (var chunk = first; chunk.isPresent(); chunk = chunks.next()) {
        JSONObject counts = send(session, name, chunk.get(), key);
        lines = chunk.get().lastLine();
        inserted += counts.getLongValue("inserted");
        existing += counts.getLongValue("existing");
        progress.at(lines, chunks.bytesRead());
      }
    } catch (UnreadableTextException e) {
      throw new CommandFailedException(ExitCode.FAILED, e.getMessage() + "; " + done(lines));
    } finally {
      progress.end();
    }
    session.row(
        List.of(
            Cell.of("lines", lines), Cell.of("inserted", inserted), Cell.of("existing", existing)));
    session.end();
    return ExitCode.OK;
  }

  private static ApiRequest write(String call, Bytes name, String key) {
    return ApiRequest.write("/dt/" + call, TreeTarget.tree(name), key);
  }

  /** Sends a part. Its idempotency key makes retries safe. */
  private JSONObject send(TreeSession session, Bytes name, LoadChunks.Chunk chunk, String key) {
    ApiRequest request =
        write("load", name, key + "-" + chunk.firstLine())
            .with("tree_id", name)
            .withBody(chunk.body());
    try {
      return session.send(request).getJSONObject("data");
    } catch (CommandFailedException e) {
      throw explained(e, chunk);
    }
  }

  private CommandFailedException explained(CommandFailedException e, LoadChunks.Chunk chunk) {
    long before = chunk.firstLine() - 1;
    String done = done(before);
    Optional<String> line = malformed(e, before);
    if (line.isPresent()) {
      String loaded = done + (before == 0 ? "" : ", nothing after them");
      return new CommandFailedException(
          ExitCode.FAILED,
          file
              + ": "
              + line.get()
              + "; "
              + loaded
              + ": fix the line and load the file again"
              + (plain ? "" : "; is it plain text? See --plain"));
    }
    boolean unknown = e.exitCode() == ExitCode.UNKNOWN;
    String maybe =
        unknown ? ", " + lines(chunk.firstLine(), chunk.lastLine(), "may be", "may be") : "";
    // Replaces the advice for a single request, which is to retry with its idempotency key.
    return new CommandFailedException(
        e.exitCode(), e.reason() + "\n" + done + maybe + "; load the file again to complete it");
  }

  private static String done(long lines) {
    return lines == 0 ? "nothing is loaded" : lines(1, lines, "is loaded", "are loaded");
  }

  private static String lines(long first, long last, String one, String many) {
    return first == last
        ? "line " + first + " " + one
        : "lines " + first + " to " + last + " " + many;
  }

  /** The node's error for a malformed line, with the line's number in the file. */
  private static Optional<String> malformed(CommandFailedException e, long before) {
    Matcher line = LINE.matcher(e.getMessage());
    return e.token().equals(TreeRefusals.MALFORMED_LINE) && line.matches()
        ? Optional.of("line " + (before + Long.parseLong(line.group(1))) + ": " + line.group(2))
        : Optional.empty();
  }
}
