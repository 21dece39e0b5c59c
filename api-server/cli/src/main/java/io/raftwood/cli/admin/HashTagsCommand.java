package io.raftwood.cli.admin;

import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.server.response.HashTagsResponse;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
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

  @Spec private CommandSpec spec;
  @Mixin private AdminOptions options = new AdminOptions();

  @Override
  public Integer call() {
    return show(options.client().get(PATH), options);
  }

  @Command(
      name = "on",
      mixinStandardHelpOptions = true,
      description = {"Turns hash tags on.", CONDITION},
      footer = {"", RuleClient.EXIT_CODES})
  int on(@Mixin AdminOptions asked) {
    return turn("on", "", asked);
  }

  @Command(
      name = "off",
      mixinStandardHelpOptions = true,
      description = {"Turns hash tags off.", CONDITION},
      footer = {"", RuleClient.EXIT_CODES})
  int off(
      @Option(names = "--force", description = "Go on although requests that were seen need tags.")
          boolean force,
      @Mixin AdminOptions asked) {
    return turn("off", "?force=" + force, asked);
  }

  private int turn(String wanted, String query, AdminOptions asked) {
    String body = new RuleClient(asked.client(), PATH).change(wanted + query);
    HashTagsResponse status = ResponseBody.read(body, HashTagsResponse.class);
    if (!state(status).equals(wanted)) {
      throw new CommandFailedException(
          ExitCode.CONFLICT,
          "hash tags stay "
              + state(status)
              + ": "
              + status.progress().obstacle().orElse("somebody has changed them again"));
    }
    return show(body, asked);
  }

  private static String state(HashTagsResponse status) {
    return status.enabled() ? "on" : "off";
  }

  private int show(String body, AdminOptions asked) {
    HashTagsResponse status = ResponseBody.read(body, HashTagsResponse.class);
    String change = status.progress().changing() ? "; a change is under way" : "";
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        asked.json() ? ResponseBody.compact(body) : "hash tags are " + state(status) + change);
    out.flush();
    return ExitCode.OK;
  }
}
