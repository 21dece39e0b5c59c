package io.raftwood.cli.tree;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ReadOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.Output;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code raftwood tree show}. */
@Command(
    name = "show",
    mixinStandardHelpOptions = true,
    description = {
      "Draws a tree's nodes, each indented below its parent: id, level, count, and key range"
          + " (lower bound inclusive, upper bound exclusive).",
      "Leaves have level 0 and entries, inner nodes have children. Nodes are read one at a time,"
          + " so concurrent writes can make the picture inconsistent."
    },
    footer = {
      "",
      "  raftwood tree show words                 the root and its children",
      "  raftwood tree show words --depth 9       everything",
      "  raftwood tree show words --node 1035.7   what is below that node",
      "  raftwood tree show words -o json         an object for each node",
      "",
      "With -o json or raw: node, its parent, level, count, low, high; high is null (raw: -) where"
          + " the range has no end."
    })
final class TreeShow implements Callable<Integer> {
  private final StandardStreams streams;
  @Spec private CommandSpec spec;
  @Mixin private ReadOptions options;

  @Option(
      names = "--depth",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Number of levels to show below the first node, 0..99 (default: ${DEFAULT-VALUE}).")
  private int depth;

  @Option(
      names = "--node",
      paramLabel = "ID",
      description = "Start at this node (default: the root).")
  private Optional<String> node = Optional.empty();

  @Parameters(paramLabel = "TREE")
  private String tree;

  TreeShow(StandardStreams streams) {
    this.streams = streams;
  }

  @Override
  public Integer call() {
    if (depth < 0 || depth > 99) {
      throw CommandFailedException.usage("--depth: " + depth + " is not within 0..99");
    }
    Bytes name = options.text("TREE", tree);
    TreeSession session = new TreeSession(options, streams, spec.commandLine().getErr());
    TreeNodeRequests calls = new TreeNodeRequests(session, options, name);
    // A drawing is for people wherever it goes, so a pipe alone does not change the form.
    boolean drawn = options.output(true) == Output.table;
    String first = node.isPresent() ? node.get() : calls.root();
    if (drawn) {
      JSONObject figures = calls.info();
      session.line(
          String.format(
              "%s: height %s, %s entries, %s nodes",
              calls.target().text(),
              figures.get("height"),
              figures.get("entries"),
              figures.get("nodes")));
    }
    new NodeDrawing(calls, session, drawn).draw(first, depth);
    session.end();
    return ExitCode.OK;
  }
}
