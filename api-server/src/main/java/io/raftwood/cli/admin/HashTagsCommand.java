package io.raftwood.cli.admin;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.Pause;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code raftwood admin hash-tags [on|off]}. */
@Command(
    name = "hash-tags",
    mixinStandardHelpOptions = true,
    description = {
      "Shows whether hash tags are on.",
      "With hash tags, keys that have the same text in braces are always in the same group."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  raftwood admin hash-tags", "  raftwood admin hash-tags on"})
final class HashTagsCommand implements Callable<Integer> {
  private static final String PATH = "/admin/hash-tags";
  private static final String CONDITION =
      "With several data groups it checks all names, and is refused if one would change its group.";
  private static final String EXIT_CODES =
      "Exit codes: 0 done, 3 unavailable or not done in time, 5 refused.";
  private static final byte[] NO_BODY = new byte[0];
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(200);

  @Spec private CommandSpec spec;
  @Mixin private AdminOptions options = new AdminOptions();

  @Override
  public Integer call() {
    return show(status(new AdminClient(options)), options);
  }

  @Command(
      name = "on",
      mixinStandardHelpOptions = true,
      description = {"Turns hash tags on.", CONDITION},
      footer = {"", EXIT_CODES})
  int on(@Mixin AdminOptions asked) {
    return turn("on", asked);
  }

  @Command(
      name = "off",
      mixinStandardHelpOptions = true,
      description = {"Turns hash tags off.", CONDITION},
      footer = {"", EXIT_CODES})
  int off(@Mixin AdminOptions asked) {
    return turn("off", asked);
  }

  private int turn(String wanted, AdminOptions asked) {
    AdminClient calls = new AdminClient(asked);
    JSONObject status = JSON.parseObject(calls.poll(PATH + "/" + wanted));
    long begun = status.getLongValue("version");
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    // Another node may respond from a cluster map that predates the change.
    while (status.getBooleanValue("changing") || status.getLongValue("version") < begun) {
      if (System.nanoTime() - deadline > 0) {
        throw new CommandFailedException(
            ExitCode.UNAVAILABLE, "not all names are checked yet; the cluster goes on");
      }
      Pause.of(POLL);
      status = status(calls);
    }
    if (!state(status).equals(wanted)) {
      throw new CommandFailedException(
          ExitCode.CONFLICT,
          "hash tags stay "
              + state(status)
              + ": "
              + status.getOrDefault("obstacle", "somebody has changed them again"));
    }
    return show(status, asked);
  }

  private static JSONObject status(AdminClient calls) {
    return JSON.parseObject(calls.ask("GET", PATH, NO_BODY));
  }

  private static String state(JSONObject status) {
    return status.getBooleanValue("enabled") ? "on" : "off";
  }

  private int show(JSONObject status, AdminOptions asked) {
    String change = status.getBooleanValue("changing") ? "; a change is under way" : "";
    PrintWriter out = spec.commandLine().getOut();
    out.println(asked.json() ? status.toString() : "hash tags are " + state(status) + change);
    out.flush();
    return ExitCode.OK;
  }
}
