package io.raftwood.cli.transfer.hustdb;

import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Encryption;
import io.raftwood.cli.client.Identity;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Gaps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The options of an export to hustdb, and its start. Methods throw {@link CommandFailedException}.
 */
public final class WayBackOptions {
  @Option(
      names = "--to-hustdb",
      split = ",",
      paramLabel = "HOST:PORT",
      description =
          "Instead of FILE: write what has changed since 'import --from-hustdb' through this front end of hustdb.")
  private List<String> addresses = List.of();

  @Option(names = "--to-user", paramLabel = "NAME", description = "User name at that front end.")
  private Optional<String> user = Optional.empty();

  @Option(
      names = "--to-password-file",
      paramLabel = "FILE",
      description = "File whose first line is that user's password.")
  private Optional<Path> password = Optional.empty();

  @Option(
      names = "--state",
      paramLabel = "DIRECTORY",
      description = "The state of that import (default: " + Ledger.DEFAULT + ").")
  private Optional<Path> state = Optional.empty();

  @Option(
      names = "--dry-run",
      description = "Change nothing in hustdb: list what would be written and deleted.")
  private boolean dryRun;

  /** Whether they ask for an export to hustdb. Refuses those that would have no effect. */
  public boolean isGiven() {
    if (addresses.isEmpty()
        && (user.isPresent() || password.isPresent() || state.isPresent() || dryRun)) {
      throw CommandFailedException.usage(
          "--to-user, --to-password-file, --state and --dry-run are for --to-hustdb");
    }
    if (user.isPresent() != password.isPresent()) {
      throw CommandFailedException.usage("give --to-user and --to-password-file together");
    }
    return !addresses.isEmpty();
  }

  public void run(CommandSession session, int database, Duration timeout, MoveDisplay display) {
    Path directory = state.orElse(Path.of(Ledger.DEFAULT));
    if (!Ledger.exists(directory)) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          directory + " is not the state of an import from hustdb: name that with --state");
    }
    Identity login =
        user.map(name -> FrontEnd.login(name, "--to-password-file", password.orElseThrow()))
            .orElse(new Identity(Optional.empty(), Encryption.none()));
    FrontEnd hustdb = FrontEnd.first(addresses, login, timeout, "--to-user and --to-password-file");
    Gaps gaps = new Gaps();
    try (Ledger ledger = new Ledger(directory, session, database)) {
      ledger.requireSameClusters(hustdb.routing().nodes());
      new WayBack(hustdb, ledger, display, dryRun).run();
      gaps.addAll(ledger.omissions().summary());
    } catch (IOException | UncheckedIOException e) {
      throw new CommandFailedException(ExitCode.FAILED, IoErrors.describe(e));
    }
    gaps.requireNone("not in hustdb as it is in Raftwood");
  }
}
