package io.raftwood.cli.admin;

import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.client.transport.Retry;
import io.raftwood.kv.KvLimits;
import java.io.PrintWriter;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code raftwood admin databases flush N}. */
@Command(
    name = "flush",
    mixinStandardHelpOptions = true,
    description = {
      "Deletes all keys, tables, trees and cache entries of a database.",
      "It asks for confirmation. The database keeps its limit and its pin."
    },
    footer = {
      "",
      "Exit codes: 0 done, 1 not confirmed or forbidden, 3 unavailable or done in part: run it"
          + " again, 5 redis.allow-flush is false."
    })
final class DatabaseFlushCommand implements Callable<Integer> {
  private final StandardStreams streams;

  @Spec private CommandSpec spec;
  @Mixin private AdminOptions options = new AdminOptions();

  @Parameters(paramLabel = "N", description = "The database, 1 to 15.")
  private int database;

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  DatabaseFlushCommand(StandardStreams streams) {
    this.streams = streams;
  }

  @Override
  public Integer call() {
    if (database < 1 || database >= KvLimits.DATABASES) {
      throw CommandFailedException.usage("only databases 1 to 15 can be flushed, not " + database);
    }
    String action = "delete all data of database " + database;
    if (!yes && !Confirmation.isGiven(action, streams, spec.commandLine().getErr())) {
      throw new CommandFailedException(ExitCode.FAILED, "not confirmed: nothing was deleted");
    }
    // With a key, the next node that is tried repeats nothing that an earlier one has done.
    String key = UUID.randomUUID().toString();
    ApiRequest request = ApiRequest.write("/flush", Target.CLUSTER, key).in(database);
    options.client().send(request.withRetry(Retry.SEQUENTIAL));
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        options.json() ? "{\"database\":" + database + "}" : "database " + database + " is empty");
    out.flush();
    return ExitCode.OK;
  }
}
