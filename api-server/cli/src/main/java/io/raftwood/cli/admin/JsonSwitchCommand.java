package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.server.response.JsonSwitchResponse;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code raftwood admin json [on|off]}. */
@Command(
    name = "json",
    mixinStandardHelpOptions = true,
    description = "Shows whether Redis clients and scripts know the commands JSON.*.")
final class JsonSwitchCommand implements Callable<Integer> {
  private static final String PATH = "/admin/json";

  @Spec private CommandSpec spec;
  @Mixin private AdminOptions options = new AdminOptions();

  @Override
  public Integer call() {
    return show(options.client().get(PATH), options);
  }

  @Command(
      name = "on",
      mixinStandardHelpOptions = true,
      description = "Turns them on. Dapr then fails on the state that it has stored without them.")
  int on(@Mixin AdminOptions asked) {
    return show(asked.client().post(PATH + "/on", Bytes.EMPTY), asked);
  }

  @Command(
      name = "off",
      mixinStandardHelpOptions = true,
      description = "Makes them unknown. Documents stay.")
  int off(@Mixin AdminOptions asked) {
    return show(asked.client().post(PATH + "/off", Bytes.EMPTY), asked);
  }

  private int show(String body, AdminOptions asked) {
    boolean on = ResponseBody.read(body, JsonSwitchResponse.class).on();
    PrintWriter out = spec.commandLine().getOut();
    out.println(asked.json() ? body.strip() : "JSON is " + (on ? "on" : "off"));
    out.flush();
    return ExitCode.OK;
  }
}
