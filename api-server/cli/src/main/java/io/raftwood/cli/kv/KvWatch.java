package io.raftwood.cli.kv;

import com.alibaba.fastjson2.JSONException;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.CommandStream;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.LimitOption;
import io.raftwood.cli.command.StandardStreams;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code raftwood kv watch}. */
@Command(
    name = "watch",
    mixinStandardHelpOptions = true,
    description = {
      "Streams the changes of KEY, of all names that begin with --prefix, or of everything.",
      "If a node stops or loses its quorum, the watch resumes on the next node after the last"
          + " change, with no gaps or duplicates."
    },
    footer = {
      "",
      "  raftwood kv watch --prefix config/",
      "  raftwood kv watch --prefix config/ --from start     the current state first",
      "  raftwood kv watch config/nginx --exec 'systemctl reload nginx'",
      "  raftwood kv watch lock --limit 1                    waits for one change",
      "  raftwood kv watch --kind object --db 1              what Redis clients change there",
      "",
      "CMD gets the change as JSON on its standard input, and in the variables"
          + " RAFTWOOD_CHANGE_OP, _KIND, _TABLE, _KEY, _VALUE, _VERSION and _WHY, of an object"
          + " also _DB, _TYPE and _EVENT; the next change"
          + " waits for it. _MORE is set if the next change belongs to the same transaction.",
      "Exit codes: 1 also if CMD fails, or if the changes after CURSOR are no longer kept; 3 if"
          + " no node with a quorum is reachable for --timeout."
    })
final class KvWatch implements Callable<Integer> {
  private final StandardStreams streams;
  @Spec private CommandSpec spec;
  @Mixin private DataFlags options;

  @Parameters(paramLabel = "KEY", arity = "0..1", description = "Watch only this key.")
  private Optional<String> key = Optional.empty();

  @Option(
      names = "--prefix",
      paramLabel = "P",
      description = "Only names that begin with P (see --encoding; default: all).")
  private Optional<String> prefix = Optional.empty();

  @Option(
      names = {"--table", "--tb"},
      paramLabel = "T",
      description = "Only the hash, set, sorted set or tree T.")
  private Optional<String> table = Optional.empty();

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      description =
          "One of: key, hash, set, zset, tree, cache; or object, for Redis keys of any type"
              + " and, without --db, of all databases (default: all but cache and object).")
  private Optional<String> kind = Optional.empty();

  @Option(
      names = "--from",
      defaultValue = "now",
      paramLabel = "PLACE",
      description =
          "Where to start: now; start, which prints the current state first; or after the"
              + " 'cursor' of a change printed with -o json (default: ${DEFAULT-VALUE}).")
  private String from;

  @Option(names = "--no-values", description = "Omit the values.")
  private boolean withoutValues;

  @Option(
      names = "--exec",
      paramLabel = "CMD",
      description = "Run CMD in the shell for each change, instead of printing it.")
  private Optional<String> command = Optional.empty();

  @Mixin private LimitOption limit;

  private long left;

  KvWatch(StandardStreams streams) {
    this.streams = streams;
  }

  @Override
  public Integer call() {
    ApiRequest request = request();
    left = limit.most();
    Optional<ChangeProgram> program = command.map(ChangeProgram::new);
    KvRefusals refusals = new KvRefusals();
    CommandSession session =
        new CommandSession(options, streams, spec.commandLine().getErr(), refusals);
    try {
      new CommandStream(options, refusals, spec.commandLine().getErr())
          .follow(
              () -> request.withField("from", from), line -> take(parsed(line), session, program));
      return ExitCode.OK;
    } catch (CommandFailedException e) {
      boolean resumable = !from.equals("now") && !from.equals("start");
      if (resumable && !e.token().startsWith("gone") && !e.getMessage().isEmpty()) {
        session.warn("raftwood: to resume after the last change: --from " + from);
      }
      throw e;
    }
  }

  private ApiRequest request() {
    if (key.isPresent() && prefix.isPresent()) {
      throw CommandFailedException.usage("give KEY or --prefix, not both");
    }
    ApiRequest request =
        ApiRequest.read("/watch", KvTarget.CLUSTER).withField("values", "" + !withoutValues);
    if (key.isPresent()) {
      request = request.withField("key", options.bytes("KEY", key.get()));
    }
    if (prefix.isPresent()) {
      request = request.withField("prefix", options.bytes("--prefix", prefix.get()));
    }
    if (table.isPresent()) {
      request = request.withField("tb", options.text("--table", table.get()));
    }
    Optional<Integer> database = options.namedDatabase();
    if (database.isPresent()) {
      // Older nodes know the parameter for Redis' keys too.
      request =
          kind.equals(Optional.of("object"))
              ? request.withField("db", database.get().toString())
              : request.in(database.get());
    }
    return kind.isPresent() ? request.withField("kind", kind.get()) : request;
  }

  private static WatchedLine parsed(String line) {
    try {
      return WatchedLine.parse(line);
    } catch (JSONException e) {
      throw new CommandFailedException(
          ExitCode.FAILED, "a node sent an invalid change: " + e.getMessage());
    }
  }

  /** Handles one line; returns false once the limit is reached. */
  private boolean take(WatchedLine line, CommandSession session, Optional<ChangeProgram> program) {
    if (line.operation().equals("gone")) {
      throw KvRefusals.gone(line.why().orElse(""));
    }
    if (line.isChange()) {
      left--;
      if (program.isPresent()) {
        program.get().run(line);
      } else {
        session.row(session.hasObjects() ? line.object() : line.row());
        session.end();
      }
    } else if (line.operation().equals("synced") && session.hasObjects() && program.isEmpty()) {
      session.row(line.object());
      session.end();
    }
    from = line.cursor().orElse(from);
    return left > 0;
  }
}
