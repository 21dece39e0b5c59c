package io.raftwood.cli.tree;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.client.ReadOptions;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.client.ValueOptions;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.Cell;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code raftwood tree} on one entry. */
@Command
abstract class EntryCommands extends CommandGroup {

  static final String TREE = "TREE";

  private static final int VALUE_MAX = 1_048_576;
  static final String KEY = "KEY";
  private static final String VALUE = "VALUE";

  private final StandardStreams streams;

  EntryCommands(StandardStreams streams) {
    this.streams = streams;
  }

  @Command(
      name = "get",
      mixinStandardHelpOptions = true,
      description = "Prints the value of KEY.",
      footer = {
        "",
        "  raftwood tree get fruit apple -o json    with its version and its leaf",
        "",
        "Exit code 7 if there is no such tree or key."
      })
  int get(
      @Mixin ReadOptions options,
      @Parameters(paramLabel = TREE) String tree,
      @Parameters(paramLabel = KEY) String key) {
    Entry entry = Entry.of(options, tree, key);
    TreeSession session = session(options);
    JSONObject found = session.send(entry.in(options.formRequest("/dt/get", entry.target())));
    if (found.get("data") == null) {
      throw entry.absent();
    }
    return session.one(
        TreeSession.text("value", found.getString("data")),
        entry.cell(),
        Cell.of("version", found.getLongValue("version")),
        Cell.word("node", found.getString("node")));
  }

  @Command(
      name = "insert",
      mixinStandardHelpOptions = true,
      description = {
        "Adds KEY with a value and prints the id of the leaf that holds it.",
        "An existing key keeps its value: exit code 5."
      },
      footer = {
        "",
        "  raftwood tree insert fruit apple 'red one'",
        "  raftwood tree insert notes today - <today.txt",
        "  raftwood tree insert seen page:1 ''      the empty value is a value"
      })
  int insert(
      @Mixin WriteOptions options,
      @Parameters(paramLabel = TREE) String tree,
      @Parameters(paramLabel = KEY) String key,
      @Parameters(paramLabel = VALUE, arity = "0..1", description = ValueOptions.HELP)
          Optional<String> value,
      @Mixin ValueOptions source) {
    Entry entry = Entry.of(options, tree, key);
    ApiRequest request =
        write("insert", entry, options)
            .withField("value", source.value(value, options, streams.in(), VALUE_MAX));
    TreeSession session = session(options);
    String leaf = session.send(request).getString("data");
    if (leaf == null) {
      throw new CommandFailedException(
          ExitCode.CONFLICT,
          entry.target().text()
              + " already exists and keeps its value; '"
              + entry.target().reading()
              + "' shows it, '"
              + entry.target().command("raftwood tree put")
              + "' changes it");
    }
    return session.one(Cell.word("node", leaf), entry.cell());
  }

  @Command(
      name = "put",
      mixinStandardHelpOptions = true,
      description = "Adds KEY or replaces its value, and prints the id of the leaf that holds it.")
  int put(
      @Mixin WriteOptions options,
      @Parameters(paramLabel = TREE) String tree,
      @Parameters(paramLabel = KEY) String key,
      @Parameters(paramLabel = VALUE, arity = "0..1", description = ValueOptions.HELP)
          Optional<String> value,
      @Mixin ValueOptions source) {
    Entry entry = Entry.of(options, tree, key);
    ApiRequest request =
        write("put", entry, options)
            .withField("value", source.value(value, options, streams.in(), VALUE_MAX));
    TreeSession session = session(options);
    JSONObject stored = session.send(request);
    return session.one(
        Cell.word("node", stored.getString("data")),
        entry.cell(),
        Cell.of("existed", stored.getBooleanValue("existed")));
  }

  @Command(
      name = "delete",
      mixinStandardHelpOptions = true,
      description = {
        "Deletes KEY and prints true. Exit code 7 if it does not exist.",
        "With --old the value must match; otherwise exit code 5, and nothing is changed."
      })
  int delete(
      @Mixin WriteOptions options,
      @Option(
              names = "--old",
              paramLabel = VALUE,
              description = "Delete only if KEY has this value.")
          Optional<String> old,
      @Parameters(paramLabel = TREE) String tree,
      @Parameters(paramLabel = KEY) String key) {
    Entry entry = Entry.of(options, tree, key);
    ApiRequest request = withOld(write("delete", entry, options), old, options);
    TreeSession session = session(options);
    if (!session.send(request).getBooleanValue("existed")) {
      throw entry.absent();
    }
    return session.one(Cell.of("deleted", true), entry.cell());
  }

  @Command(
      name = "cas",
      mixinStandardHelpOptions = true,
      description = {
        "Compare-and-set: replaces the value of KEY if it is the expected one, and prints true.",
        "Otherwise exit code 5, and nothing is changed."
      },
      footer = {
        "",
        "  raftwood tree cas jobs 17 done --old running",
        "  raftwood tree cas locks door me --absent    only if the key does not exist"
      })
  int cas(
      @Mixin WriteOptions options,
      @Option(names = "--old", paramLabel = VALUE, description = "The expected value.")
          Optional<String> old,
      @Option(names = "--absent", description = "Expect that KEY does not exist, and add it.")
          boolean absent,
      @Parameters(paramLabel = TREE) String tree,
      @Parameters(paramLabel = KEY) String key,
      @Parameters(paramLabel = VALUE, arity = "0..1", description = ValueOptions.HELP)
          Optional<String> value,
      @Mixin ValueOptions source) {
    if (old.isPresent() == absent) {
      throw CommandFailedException.usage("give one of --old VALUE and --absent");
    }
    Entry entry = Entry.of(options, tree, key);
    ApiRequest request = withOld(write("setcas", entry, options), old, options);
    TreeSession session = session(options);
    session.send(request.withField("value", source.value(value, options, streams.in(), VALUE_MAX)));
    return session.one(Cell.of("changed", true), entry.cell());
  }

  @Command(
      name = "seek",
      mixinStandardHelpOptions = true,
      description = {
        "Prints the keys before and after KEY, and whether KEY itself exists.",
        "A missing neighbour is printed as empty. Without KEY the next key is the first one."
      },
      footer = {"", "Raw output: previous key, next key, and true or false, separated by tabs."})
  int seek(
      @Mixin ReadOptions options,
      @Parameters(paramLabel = TREE) String tree,
      @Parameters(paramLabel = KEY, arity = "0..1", defaultValue = "") String key) {
    Bytes name = options.text(TREE, tree);
    Entry entry = new Entry(options.database(), name, options.anyBytes(key));
    TreeSession session = session(options);
    JSONObject found = session.send(entry.in(options.formRequest("/dt/seek", entry.target())));
    JSONArray keys = found.getJSONArray("data");
    if (keys == null || keys.size() != 2) {
      throw new JSONException("expected two neighbours");
    }
    session.row(
        List.of(
            TreeSession.text("previous", keys.getString(0)),
            TreeSession.text("next", keys.getString(1)),
            Cell.of("exact", found.getBooleanValue("exact"))));
    session.end();
    return ExitCode.OK;
  }

  private static ApiRequest write(String name, Entry entry, WriteOptions options) {
    return entry.in(options.request("/dt/" + name, entry.target()));
  }

  private static ApiRequest withOld(ApiRequest request, Optional<String> old, DataFlags options) {
    return old.map(text -> request.withField("old_value", options.anyBytes(text))).orElse(request);
  }

  final TreeSession session(DataFlags options) {
    return new TreeSession(options, streams, spec.commandLine().getErr());
  }

  /** A key in a tree. */
  private record Entry(int database, Bytes tree, Bytes key) {
    static Entry of(DataFlags options, String tree, String key) {
      return new Entry(options.database(), options.text(TREE, tree), options.bytes(KEY, key));
    }

    Target target() {
      return TreeTarget.key(tree, key).in(database);
    }

    ApiRequest in(ApiRequest request) {
      return request.withField("tree_id", tree).withField("key", key);
    }

    Cell cell() {
      return Cell.of("key", key);
    }

    CommandFailedException absent() {
      return new CommandFailedException(
          ExitCode.NOT_FOUND,
          target().text() + " does not exist; '" + target().listing() + "' shows what exists");
    }
  }
}
