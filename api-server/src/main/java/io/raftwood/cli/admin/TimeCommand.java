package io.raftwood.cli.admin;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.command.CallStreams;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.TextTable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code raftwood admin time [step]}. */
@Command(
    name = "time",
    mixinStandardHelpOptions = true,
    description = {
      "How far each group's time is behind the clocks of its voters.",
      "While it lags, a key that is to expire at a date does so late. WOULD END is the number of"
          + " records that a step over the lag ends."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  raftwood admin time", "  raftwood admin time step"})
final class TimeCommand implements Callable<Integer> {
  private static final byte[] NO_BODY = new byte[0];
  private static final String FAILURE = "failure";

  private final CallStreams streams;

  @Spec private CommandSpec spec;

  @Mixin private AskOptions options = new AskOptions();

  /** Reads the confirmation from {@code streams}. */
  TimeCommand(CallStreams streams) {
    this.streams = streams;
  }

  @Override
  public Integer call() {
    String answer = new NodeCalls(options).ask("GET", "/admin/time", NO_BODY);
    print(spec.commandLine().getOut(), options.json() ? answer : lags(groups(answer)));
    return complete(groups(answer)) ? ExitCode.OK : ExitCode.UNAVAILABLE;
  }

  @Command(
      name = "step",
      mixinStandardHelpOptions = true,
      description = {
        "Moves each group's time forward to the clocks of its voters.",
        "Says first how many records that ends, and asks. Every record that expires loses the lag"
            + " from its time left: locks and sessions end early."
      },
      footer = {
        "",
        "Exit codes: 0 done, 1 not confirmed, 3 a group gave no answer and nothing was done, 6 some"
            + " groups may not have stepped: run it again."
      })
  int step(
      @Mixin AskOptions asked,
      @Option(names = "--yes", description = "Does not ask.") boolean yes) {
    NodeCalls calls = new NodeCalls(asked);
    PrintWriter err = spec.commandLine().getErr();
    List<JSONObject> before = groups(calls.ask("GET", "/admin/time", NO_BODY));
    print(err, lags(before));
    if (!complete(before)) {
      throw new CommandFailedException(ExitCode.UNAVAILABLE, "not all groups answer: no step");
    }
    err.println(ending(before) + " record(s) will end, and all others that expire do so sooner.");
    if (!yes && !confirmed(err)) {
      throw new CommandFailedException(ExitCode.FAILED, "not confirmed: no step");
    }
    err.flush();
    String answer = calls.ask("POST", "/admin/time/step", NO_BODY);
    TextTable table = new TextTable("GROUP", "STEPPED");
    groups(answer).forEach(group -> table.add(group.getString("group"), lag(group)));
    print(spec.commandLine().getOut(), asked.json() ? answer : table.toString());
    return complete(groups(answer)) ? ExitCode.OK : ExitCode.UNKNOWN;
  }

  private boolean confirmed(PrintWriter err) {
    err.print("Type yes to step: ");
    err.flush();
    try {
      return "yes"
          .equals(
              new BufferedReader(new InputStreamReader(streams.in(), StandardCharsets.UTF_8))
                  .readLine());
    } catch (IOException e) {
      return false;
    }
  }

  private static String lags(List<JSONObject> groups) {
    TextTable table = new TextTable("GROUP", "WOULD END", "LAG");
    for (JSONObject group : groups) {
      String ending = group.containsKey(FAILURE) ? "-" : ending(List.of(group));
      table.add(group.getString("group"), ending, lag(group));
    }
    return table.toString();
  }

  private static String ending(List<JSONObject> groups) {
    boolean exact = groups.stream().allMatch(group -> group.getBooleanValue("endingExact"));
    long sum = groups.stream().mapToLong(group -> group.getLongValue("ending")).sum();
    return (exact ? "" : "at least ") + sum;
  }

  private static String lag(JSONObject group) {
    Duration lag = Duration.ofSeconds(group.getLongValue("lagMillis") / 1000);
    return group.containsKey(FAILURE)
        ? group.getString(FAILURE)
        : lag.toString().substring(2).toLowerCase(Locale.ROOT);
  }

  private static boolean complete(List<JSONObject> groups) {
    return groups.stream().noneMatch(group -> group.containsKey(FAILURE));
  }

  private static List<JSONObject> groups(String answer) {
    return JSON.parseArray(answer).toList(JSONObject.class);
  }

  private static void print(PrintWriter writer, String text) {
    writer.println(text.strip());
    writer.flush();
  }
}
