package io.raftwood.cli.admin;

import static io.raftwood.cli.admin.PlacementClient.parameter;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.command.StandardStreams;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code raftwood admin leader transfer|balance|zones}. */
@Command(
    name = "leader",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Moves leadership. A group's preferred leader is its first voter.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood admin leader transfer data-0 n2 --wait",
      "  raftwood admin leader balance --wait"
    })
final class LeaderCommand extends CommandGroup {
  private final StandardStreams streams;

  LeaderCommand(StandardStreams streams) {
    this.streams = streams;
  }

  @Command(
      name = "transfer",
      mixinStandardHelpOptions = true,
      description =
          "Makes a voter the preferred leader of its group, and transfers leadership to it.")
  int transfer(
      @Parameters(index = "0", paramLabel = "GROUP") String group,
      @Parameters(index = "1", paramLabel = "NODE") String node,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    PlacementClient calls = new PlacementClient(streams, spec, options);
    String query = parameter("group", group) + "&" + parameter("node", node);
    return calls.change(
        "/admin/leader/transfer?" + query, Bytes.EMPTY, wait, () -> calls.notLedBy(group, node));
  }

  @Command(
      name = "balance",
      mixinStandardHelpOptions = true,
      description = "Spreads the leadership of data and cache groups evenly over their voters.")
  int balance(@Mixin WaitOptions wait, @Mixin AdminOptions options) {
    PlacementClient calls = new PlacementClient(streams, spec, options);
    return calls.change("/admin/leader/balance", Bytes.EMPTY, wait, calls::notLedByTheirFirst);
  }

  @Command(
      name = "zones",
      mixinStandardHelpOptions = true,
      description = "Keeps leaders and Sentinel's master in the first of these zones that is up.")
  int zones(
      @Parameters(paramLabel = "ZONES", description = "separated by commas, or 'none'")
          String zones,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    PlacementClient calls = new PlacementClient(streams, spec, options);
    return calls.change(
        "/admin/leader/zones?" + parameter("zones", zones),
        Bytes.EMPTY,
        wait,
        calls::notLedByTheirFirst);
  }
}
