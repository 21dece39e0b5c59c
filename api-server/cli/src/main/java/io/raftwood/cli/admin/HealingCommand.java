package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cluster.HealingPolicy;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.Units;
import io.raftwood.server.response.HealingResponse;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code raftwood admin healing [on|off|pause|resume]}. */
@Command(
    name = "healing",
    mixinStandardHelpOptions = true,
    description = "Shows when the replicas of a dead node are rebuilt on others, or why not.",
    footerHeading = "%nExamples:%n",
    footer = {"  raftwood admin healing on --after 15m", "  raftwood admin healing pause 2h"})
final class HealingCommand implements Callable<Integer> {
  private static final String PATH = "/admin/healing";

  @Spec private CommandSpec spec;
  @Mixin private AdminOptions options = new AdminOptions();

  @Override
  public Integer call() {
    return show(options.client().get(PATH), options);
  }

  @Command(name = "on", mixinStandardHelpOptions = true, description = "Turns healing on.")
  int on(
      @Option(
              names = "--after",
              paramLabel = "DURATION",
              description = "How long a node must be silent. Default: as now, or 30m.")
          Optional<String> after,
      @Mixin AdminOptions asked) {
    return change("on" + after.map(text -> query(text, HealingPolicy.DELAY_MIN)).orElse(""), asked);
  }

  @Command(
      name = "off",
      mixinStandardHelpOptions = true,
      description = "Turns healing off. Replicas that are being rebuilt are completed.")
  int off(@Mixin AdminOptions asked) {
    return change("off", asked);
  }

  @Command(
      name = "pause",
      mixinStandardHelpOptions = true,
      description = "Heals nothing for so long from now, as during maintenance.")
  int pause(@Parameters(paramLabel = "DURATION") String duration, @Mixin AdminOptions asked) {
    return change("pause" + query(duration, Duration.ofSeconds(1)), asked);
  }

  @Command(name = "resume", mixinStandardHelpOptions = true, description = "Ends a pause.")
  int resume(@Mixin AdminOptions asked) {
    return change("resume", asked);
  }

  private static String query(String text, Duration min) {
    Duration duration;
    try {
      duration = Units.parseDuration(text);
    } catch (ConfigException e) {
      throw CommandFailedException.usage("'" + text + "': " + e.getMessage());
    }
    if (duration.compareTo(min) < 0 || duration.compareTo(HealingPolicy.DURATION_MAX) > 0) {
      throw CommandFailedException.usage(
          "'%s' is not within %s..%s"
              .formatted(
                  text,
                  Units.formatDuration(min),
                  Units.formatDuration(HealingPolicy.DURATION_MAX)));
    }
    return "?millis=" + duration.toMillis();
  }

  private int change(String request, AdminOptions asked) {
    return show(asked.client().post(PATH + "/" + request, Bytes.EMPTY), asked);
  }

  private int show(String body, AdminOptions asked) {
    PrintWriter out = spec.commandLine().getOut();
    if (asked.json()) {
      out.println(body.strip());
    } else {
      HealingResponse healing = ResponseBody.read(body, HealingResponse.class);
      out.println(
          healing
                  .delayMillis()
                  .map(Duration::ofMillis)
                  .map(delay -> "healing is on, after " + Units.formatDuration(delay))
                  .orElse("healing is off")
              + healing.pausedUntil().map(time -> "; paused until " + time).orElse(""));
      healing.remarks().forEach(out::println);
    }
    out.flush();
    return ExitCode.OK;
  }
}
