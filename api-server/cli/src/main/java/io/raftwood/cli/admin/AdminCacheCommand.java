package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.node.Pause;
import io.raftwood.server.response.CacheResponse;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code raftwood admin cache [reset]}. */
@Command(
    name = "cache",
    mixinStandardHelpOptions = true,
    description = "Shows the cache's epoch and leader.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood admin cache",
      "  raftwood admin cache reset",
      "  raftwood admin cache reset --lost n1,n2"
    })
final class AdminCacheCommand implements Callable<Integer> {
  private static final String PATH = "/admin/cache";

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration POLL = Duration.ofMillis(200);

  private final StandardStreams streams;

  @Spec private CommandSpec spec;

  @Mixin private AdminOptions options = new AdminOptions();

  AdminCacheCommand(StandardStreams streams) {
    this.streams = streams;
  }

  @Override
  public Integer call() {
    return show(options.client().get(PATH), options);
  }

  @Command(
      name = "reset",
      mixinStandardHelpOptions = true,
      description = {
        "Starts the cache anew, empty.",
        "Use it when the cache has no leader because a node stays down. It asks for confirmation,"
            + " connects to every node, and waits for the new leader. A majority of the cache's"
            + " voters must be up, unless --lost names the others. Data outside the cache is not affected."
      },
      footer = {
        "",
        "Exit codes: 0 done, 1 not confirmed or refused, 3 unavailable or not done in time: run it"
            + " again, 5 --lost does not fit."
      })
  int reset(
      @Mixin AdminOptions asked,
      @Option(
              names = "--lost",
              paramLabel = "NODE",
              split = ",",
              description =
                  "The voters that are down and stay off. If they were only cut off, they would go"
                      + " on serving the old content.")
          List<String> lost,
      @Option(names = "--yes", description = "Do not ask for confirmation.") boolean yes) {
    ApiClient calls = asked.client();
    PrintWriter err = spec.commandLine().getErr();
    String body = calls.get(PATH);
    long epoch = status(body).epoch();
    if (epoch == 0) {
      throw new CommandFailedException(
          ExitCode.FAILED, "the cache has never started; see 'raftwood admin status'");
    }
    Runnable reset = lost == null ? emptying(asked, epoch) : abandoning(calls, epoch, lost);
    err.println(describe(status(body)) + ". All its content will be lost.");
    if (!yes && !Confirmation.isGiven("reset", streams, err)) {
      throw new CommandFailedException(ExitCode.FAILED, "not confirmed: the cache was not reset");
    }
    reset.run();
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (status(body).epoch() <= epoch || status(body).leader().isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        throw new CommandFailedException(
            ExitCode.UNAVAILABLE,
            "the cache has not started anew yet: that needs a leader of meta, and this command"
                + " must reach the cache's voters; it is safe to run it again");
      }
      Pause.of(POLL);
      body = calls.get(PATH);
    }
    return show(body, asked);
  }

  /** Returns what has all nodes give up their votes. */
  private Runnable emptying(AdminOptions asked, long epoch) {
    NodeFanOut nodes = new NodeFanOut(asked);
    PrintWriter err = spec.commandLine().getErr();
    return () -> nodes.ask("POST", PATH + "/reset?epoch=" + epoch, Optional.empty(), err);
  }

  /** Checks that the cache can start anew without {@code lost}, and returns what has it do so. */
  private static Runnable abandoning(ApiClient calls, long epoch, List<String> lost) {
    String change =
        "cache/abandon?epoch="
            + epoch
            + "&"
            + PlacementClient.parameter("lost", String.join(",", lost));
    calls.get("/admin/plan/" + change);
    return () -> calls.post("/admin/" + change, Bytes.EMPTY);
  }

  private static CacheResponse status(String body) {
    return ResponseBody.read(body, CacheResponse.class);
  }

  private static String describe(CacheResponse status) {
    String leader = status.leader().map(node -> "led by " + node).orElse("without a leader");
    return status.epoch() == 0
        ? "the cache has not started"
        : "the cache is in epoch " + status.epoch() + ", " + leader;
  }

  private int show(String body, AdminOptions asked) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(asked.json() ? body.strip() : describe(status(body)));
    out.flush();
    return ExitCode.OK;
  }
}
