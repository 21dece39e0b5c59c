package io.raftwood.cli.transfer.hustdb;

import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Identity;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Gaps;
import io.raftwood.level.Feature;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The options of an import from hustdb, and its start. Methods throw {@link
 * CommandFailedException}.
 */
public final class HustdbOptions {
  @Option(
      names = "--from-hustdb",
      split = ",",
      paramLabel = "HOST:PORT",
      description =
          "Addresses of hustdb's front ends, tried in order. Its nodes must be reachable too.")
  private List<String> addresses = List.of();

  @Option(
      names = "--ttl",
      paramLabel = "PREFIX=TIME",
      description =
          "hustdb's keys with this prefix expire so long after they are copied: session:=30d, or =never. Repeatable.")
  private List<String> keyRules = List.of();

  @Option(
      names = "--table-ttl",
      paramLabel = "TABLE=TIME",
      description = "The same for the records of a table, or with 'NAME*' of several. Repeatable.")
  private List<String> tableRules = List.of();

  @Option(names = "--no-ttl", description = "Nothing in hustdb expires.")
  private boolean noTtl;

  @Option(
      names = "--final",
      description =
          "The last run from hustdb, with its writers stopped. Exits with 0 only if both sides are equal.")
  private boolean last;

  @Option(
      names = "--any-node",
      description =
          "Also take records that hustdb's HTTP front end cannot reach, such as those of its Redis front end.")
  private boolean anyNode;

  @Option(
      names = "--from-node-user",
      paramLabel = "NAME",
      description = "User name at hustdb's nodes (default: the login of --from-user).")
  private Optional<String> nodeUser = Optional.empty();

  @Option(
      names = "--from-node-password-file",
      paramLabel = "FILE",
      description = "File whose first line is that user's password.")
  private Optional<Path> nodePassword = Optional.empty();

  public boolean isGiven() {
    return !addresses.isEmpty();
  }

  boolean isFinal() {
    return last;
  }

  boolean takesAnyNode() {
    return anyNode;
  }

  /** Refuses options that have no effect, and an import that would drop expiries unasked. */
  public void requireFit(boolean overwrite) {
    boolean ruled = !keyRules.isEmpty() || !tableRules.isEmpty();
    if (isGiven()) {
      requireComplete(overwrite, ruled);
    } else if (ruled
        || noTtl
        || last
        || anyNode
        || nodeUser.isPresent()
        || nodePassword.isPresent()) {
      throw CommandFailedException.usage(
          "--ttl, --table-ttl, --no-ttl, --final, --any-node and the nodes' login are for --from-hustdb");
    }
  }

  private void requireComplete(boolean overwrite, boolean ruled) {
    if (overwrite) {
      throw CommandFailedException.usage(
          "--from-hustdb takes no --overwrite: each run updates what earlier ones have written");
    }
    if (ruled == noTtl) {
      throw CommandFailedException.usage(
          "hustdb does not tell when its records expire:"
              + " give either --ttl PREFIX=TIME and --table-ttl TABLE=TIME, or --no-ttl");
    }
    if (nodeUser.isPresent() != nodePassword.isPresent()) {
      throw CommandFailedException.usage(
          "give --from-node-user and --from-node-password-file together");
    }
  }

  /** Runs the import into {@code database}. {@code login} is that of the front end. */
  public void run(
      CommandSession session,
      int database,
      Identity login,
      Duration timeout,
      Optional<Path> state,
      MoveDisplay display) {
    TtlRules rules = new TtlRules(keyRules, tableRules);
    // Keys alone would arrive, but hustdb's clients could not reach them.
    if (database != 0 && !Feature.HTTP_DATABASES.isEnabledAt(session.status().featureLevel())) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "level-too-low",
          "hustdb's data can go only to database 0 until the whole cluster is upgraded");
    }
    Identity ofNodes =
        nodeUser
            .map(name ->
                FrontEnd.login(name, "--from-node-password-file", nodePassword.orElseThrow()))
            .orElse(login);
    Routing routing =
        FrontEnd.first(addresses, login, timeout, "--from-user and --from-password-file").routing();
    Gaps gaps = new Gaps();
    HustdbNodes nodes =
        new HustdbNodes(
            routing,
            node ->
                new HustdbHttp(
                    node, ofNodes, timeout, "--from-node-user and --from-node-password-file"),
            gaps);
    try (Ledger ledger = new Ledger(state.orElse(Path.of(Ledger.DEFAULT)), session, database)) {
      ledger.requireSameClusters(routing.nodes());
      new HustdbImport(this, rules, nodes, ledger, session, gaps, display).run();
      gaps.addAll(ledger.omissions().summary());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    gaps.requireNone("not imported as it is in hustdb");
    display.line(
        last
            ? "both sides are equal: switch the clients"
            : "run it again with --final to finish the move");
  }
}
