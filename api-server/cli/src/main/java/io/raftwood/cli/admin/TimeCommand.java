package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.node.TextTable;
import io.raftwood.server.response.TimeResponse;
import java.io.PrintWriter;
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
      "Shows how far each group's replicated time lags behind its voters' clocks.",
      "While it lags, keys with an absolute expiry time expire late. WOULD END is the number of"
          + " records that would expire if the time stepped forward now.",
      "If a group's time is ahead, LEAD shows by how much. Such keys then expire early, and no step"
          + " helps: see 'raftwood backup restore --drop-lead'."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  raftwood admin time", "  raftwood admin time step"})
final class TimeCommand implements Callable<Integer> {

  private final StandardStreams streams;

  @Spec private CommandSpec spec;

  @Mixin private AdminOptions options = new AdminOptions();

  TimeCommand(StandardStreams streams) {
    this.streams = streams;
  }

  @Override
  public Integer call() {
    String response = options.client().get("/admin/time");
    print(spec.commandLine().getOut(), options.json() ? response : lags(groups(response)));
    return complete(groups(response)) ? ExitCode.OK : ExitCode.UNAVAILABLE;
  }

  @Command(
      name = "step",
      mixinStandardHelpOptions = true,
      description = {
        "Steps each group's replicated time forward to its voters' clocks.",
        "Shows how many records would expire, and asks for confirmation. Every TTL is shortened"
            + " by the lag, so locks and sessions expire early."
      },
      footer = {
        "",
        "Exit codes: 0 done, 1 not confirmed, 3 a group did not respond and nothing was done, 6"
            + " some groups may not have stepped: run it again."
      })
  int step(
      @Mixin AdminOptions asked,
      @Option(names = "--yes", description = "Do not ask for confirmation.") boolean yes) {
    ApiClient calls = asked.client();
    PrintWriter err = spec.commandLine().getErr();
    List<TimeResponse> before = groups(calls.get("/admin/time"));
    print(err, lags(before));
    if (!complete(before)) {
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE, "not all groups responded: the time was not stepped");
    }
    String count = ending(before);
    err.println(
        count
            + (count.matches("\\D*1") ? " record" : " records")
            + " will expire now, and all other TTLs become shorter.");
    if (!yes && !Confirmation.isGiven("step", streams, err)) {
      throw new CommandFailedException(ExitCode.FAILED, "not confirmed: the time was not stepped");
    }
    err.flush();
    String response = calls.post("/admin/time/step", Bytes.EMPTY);
    TextTable table = new TextTable("GROUP", "STEPPED");
    groups(response).forEach(group -> table.add(group.group(), lag(group)));
    print(spec.commandLine().getOut(), asked.json() ? response : table.toString());
    return complete(groups(response)) ? ExitCode.OK : ExitCode.UNKNOWN;
  }

  private static String lags(List<TimeResponse> groups) {
    boolean ahead = groups.stream().anyMatch(group -> group.leadMillis().orElse(0L) >= 1000);
    TextTable table =
        ahead
            ? new TextTable("GROUP", "WOULD END", "LAG", "LEAD")
            : new TextTable("GROUP", "WOULD END", "LAG");
    for (TimeResponse group : groups) {
      String ending = group.failure().isPresent() ? "-" : ending(List.of(group));
      if (ahead) {
        String lead = group.leadMillis().map(TimeCommand::duration).orElse("-");
        table.add(group.group(), ending, lag(group), lead);
      } else {
        table.add(group.group(), ending, lag(group));
      }
    }
    return table.toString();
  }

  private static String ending(List<TimeResponse> groups) {
    boolean exact = groups.stream().allMatch(group -> group.endingExact().orElse(false));
    long sum = groups.stream().mapToLong(group -> group.ending().orElse(0L)).sum();
    return (exact ? "" : "at least ") + sum;
  }

  private static String lag(TimeResponse group) {
    return group.failure().orElse(duration(group.lagMillis().orElse(0L)));
  }

  private static String duration(long millis) {
    Duration seconds = Duration.ofSeconds(millis / 1000);
    return seconds.toString().substring(2).toLowerCase(Locale.ROOT);
  }

  private static boolean complete(List<TimeResponse> groups) {
    return groups.stream().noneMatch(group -> group.failure().isPresent());
  }

  private static List<TimeResponse> groups(String response) {
    return ResponseBody.list(response, TimeResponse.class);
  }

  private static void print(PrintWriter writer, String text) {
    writer.println(text.strip());
    writer.flush();
  }
}
