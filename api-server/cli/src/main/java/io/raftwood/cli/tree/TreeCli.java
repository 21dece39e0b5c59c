package io.raftwood.cli.tree;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.client.ReadOptions;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.LazySubcommands;
import io.raftwood.cli.command.LimitOption;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.Cell;
import io.raftwood.client.transport.Retry;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code raftwood tree}. */
@Command(
    name = "tree",
    mixinStandardHelpOptions = true,
    addMethodSubcommands = false,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Reads and writes trees of a running cluster: ordered maps from keys to values, both UTF-8.",
      "Every write has an idempotency key, so it can be retried on any node without being"
          + " applied twice."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood tree create fruit                 prints the id of the root",
      "  raftwood tree insert fruit apple red       prints the id of the leaf that holds it",
      "  raftwood tree put fruit apple green        also if the key exists",
      "  raftwood tree cas fruit apple eaten --old red",
      "  raftwood tree seek fruit banana            the keys before and after it",
      "  raftwood tree range fruit --from a --to m  keys above a, up to m, with values",
      "  raftwood tree delete-range log --prefix 2025-",
      "  raftwood tree load words --create --plain /usr/share/dict/words",
      "  raftwood tree range words --encoded >words.tsv && raftwood tree load copy words.tsv",
      "  raftwood tree show words                   the root and its children, with ranges",
      "  raftwood tree list --db 3                  the trees of database 3",
      "  raftwood tree COMMAND --help               help for one command",
      "",
      "Exit codes:",
      "  0  done",
      "  1  rejected or failed",
      "  2  the command line is wrong, nothing was sent",
      "  3  the cluster is unavailable, nothing was changed",
      "  5  conflict: the key already exists, or its value is not --old",
      "  6  outcome unknown: the write may have taken effect",
      "  7  no such tree, key or node",
      "",
      "Variables: RAFTWOOD_ENDPOINTS, RAFTWOOD_TIMEOUT, RAFTWOOD_OUTPUT, RAFTWOOD_CONSISTENCY."
    })
public final class TreeCli extends EntryCommands {
  private static final String TREE_ID = "tree_id";
  private static final int PAGE_MAX = 1000;

  private TreeCli(StandardStreams streams) {
    super(streams);
  }

  /** The command with its subcommands. */
  public static LazySubcommands with(StandardStreams streams) {
    return new LazySubcommands(new TreeCli(streams))
        .with("show", arguments -> new TreeShow(streams))
        .with("load", arguments -> new TreeLoad(streams));
  }

  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description = {
        "Creates a tree and prints the id of its root. An existing tree is left unchanged.",
        "Its fanout comes from dt.leaf-max and dt.inner-max on the node that receives the"
            + " request."
      })
  int create(@Mixin WriteOptions options, @Parameters(paramLabel = TREE) String tree) {
    Bytes name = options.text(TREE, tree);
    TreeSession session = session(options);
    JSONObject created = session.send(write("create", name, options));
    return session.one(
        Cell.word("root", created.getString("data")),
        Cell.of("tree", name),
        Cell.of("existed", created.getBooleanValue("existed")));
  }

  @Command(
      name = "drop",
      mixinStandardHelpOptions = true,
      description =
          "Permanently deletes a tree with all its entries, and prints true. Exit code 7 if it"
              + " does not exist.")
  int drop(@Mixin WriteOptions options, @Parameters(paramLabel = TREE) String tree) {
    Bytes name = options.text(TREE, tree);
    TreeSession session = session(options);
    session.send(write("drop", name, options));
    return session.one(Cell.of("dropped", true), Cell.of("tree", name));
  }

  @Command(
      name = "info",
      mixinStandardHelpOptions = true,
      description = "Prints a tree's root, height, and numbers of entries and tree nodes.",
      footer = {"", "Raw output: these four values, separated by tabs."})
  int info(@Mixin ReadOptions options, @Parameters(paramLabel = TREE) String tree) {
    Bytes name = options.text(TREE, tree);
    TreeSession session = session(options);
    ApiRequest request =
        options.formRequest("/dt/info", TreeTarget.tree(name)).withField(TREE_ID, name);
    JSONObject figures = session.send(request).getJSONObject("data");
    session.row(
        List.of(
            Cell.word("root", figures.getString("root")),
            Cell.of("height", figures.getLongValue("height")),
            Cell.of("entries", figures.getLongValue("entries")),
            Cell.of("nodes", figures.getLongValue("nodes"))));
    session.end();
    return ExitCode.OK;
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Lists the trees of the whole cluster in byte order of their names.")
  int list(@Mixin ReadOptions options, @Mixin LimitOption limit) {
    TreeSession session = session(options);
    ApiRequest request = options.formRequest("/dt/list", TreeTarget.all());
    String last = "";
    boolean more = true;
    for (long left = limit.most(); more && left > 0; ) {
      ApiRequest page = request.withField("limit", Long.toString(Math.min(left, PAGE_MAX)));
      JSONObject response = session.send(last.isEmpty() ? page : page.withField("from", last));
      JSONArray names = response.getJSONArray("data");
      for (int at = 0; at < names.size(); at++) {
        last = names.getString(at);
        session.row(List.of(TreeSession.text("tree", last)));
      }
      session.end();
      left -= names.size();
      more = response.getBooleanValue("more");
    }
    return ExitCode.OK;
  }

  @Command(
      name = "range",
      mixinStandardHelpOptions = true,
      description = {
        "Prints entries in key order.",
        "Each page of 1000 entries is a consistent snapshot; the whole listing may not be."
      },
      footer = {
        "",
        "  raftwood tree range fruit --reverse --limit 10      the last ten, in descending order",
        "  raftwood tree range fruit --encoded >fruit.tsv      input for 'tree load'",
        "",
        "Raw output: key and value, separated by a tab. Use json or --encoded if they can"
            + " contain tabs or newlines."
      })
  int range(
      @Mixin ReadOptions options,
      @Mixin LimitOption limit,
      @Mixin RangeOptions range,
      @Option(
              names = "--reverse",
              description = "Descending order: --from is then above --to, and still exclusive.")
          boolean reverse,
      @Option(
              names = "--encoded",
              description = "Print percent-encoded lines, whatever --output is.")
          boolean encoded,
      @Parameters(paramLabel = TREE) String tree) {
    Bytes name = options.text(TREE, tree);
    ApiRequest request =
        options
            .formRequest("/dt/range", TreeTarget.tree(name))
            .withField(TREE_ID, name)
            .withField("reverse", Boolean.toString(reverse));
    new TreeRangeScan(
            session(options),
            range.after(Bytes.EMPTY, request, options),
            range.prefix(options),
            encoded)
        .run(range.from(options), limit.most());
    return ExitCode.OK;
  }

  @Command(
      name = "count",
      mixinStandardHelpOptions = true,
      description = {
        "Prints the number of keys in a range.",
        "Each part of up to 100,000 keys is a consistent snapshot; the whole count may not be."
      })
  int count(
      @Mixin ReadOptions options,
      @Mixin RangeOptions range,
      @Parameters(paramLabel = TREE) String tree) {
    Bytes name = options.text(TREE, tree);
    ApiRequest request =
        options.formRequest("/dt/count", TreeTarget.tree(name)).withField(TREE_ID, name);
    TreeSession session = session(options);
    JSONObject part = session.send(range.after(range.from(options), request, options));
    long count = part.getLongValue("data");
    while (part.getBooleanValue("more")) {
      part = session.send(range.after(Bytes.utf8(part.getString("last")), request, options));
      count += part.getLongValue("data");
    }
    return session.one(Cell.of("count", count));
  }

  @Command(
      name = "delete-range",
      mixinStandardHelpOptions = true,
      description = {
        "Permanently deletes the keys in a range of any size, and prints their number.",
        "It is not atomic. If it is interrupted, run it again to delete the rest."
      },
      footer = {
        "",
        "  raftwood tree delete-range events --prefix 2025-",
        "  raftwood tree delete-range events --to 2026-03-31T24"
      })
  int deleteRange(
      @Mixin DataFlags options,
      @Mixin RangeOptions range,
      @Option(names = "--all", description = "Delete all keys, but keep the tree.") boolean all,
      @Parameters(paramLabel = TREE) String tree) {
    if (range.isGiven() == all) {
      throw CommandFailedException.usage("give either --all, or some of --prefix, --from and --to");
    }
    Bytes name = options.text(TREE, tree);
    TreeSession session = session(options);
    long deleted = 0;
    for (boolean more = true; more; ) {
      // A hedged copy would go on deleting keys that nobody counts.
      ApiRequest request =
          ApiRequest.write("/dt/delrange", TreeTarget.tree(name), WriteOptions.randomKey())
              .withField(TREE_ID, name)
              .withField("all", Boolean.toString(all))
              .withRetry(Retry.SEQUENTIAL);
      JSONObject part =
          deletePart(session, range.after(range.from(options), request, options), deleted);
      deleted += part.getLongValue("data");
      more = part.getBooleanValue("more");
    }
    return session.one(Cell.of("deleted", deleted));
  }

  /** Replaces the advice for a single request, which is to retry with its idempotency key. */
  private static JSONObject deletePart(TreeSession session, ApiRequest request, long deleted) {
    try {
      return session.send(request);
    } catch (CommandFailedException e) {
      if (deleted == 0 && e.exitCode() != ExitCode.UNKNOWN) {
        throw e;
      }
      throw CommandFailedException.advised(
          e.exitCode(),
          e.reason(),
          "at least " + deleted + " keys are deleted; run the command again to delete the rest");
    }
  }

  private static ApiRequest write(String call, Bytes tree, WriteOptions options) {
    return options.request("/dt/" + call, TreeTarget.tree(tree)).withField(TREE_ID, tree);
  }
}
