package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.node.TextTable;
import io.raftwood.server.response.GroupResponse;
import io.raftwood.server.response.GroupResponse.Hosts;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code raftwood admin groups list|show|place}. */
@Command(
    name = "groups",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description =
        "Shows and changes the groups: their slots, and the actual and desired placement of"
            + " their replicas.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood admin groups list",
      "  raftwood admin groups show data-0 -o json",
      "  raftwood admin groups place data-0 n2 n3 n4 --wait"
    })
final class GroupsCommand extends CommandGroup {
  private final StandardStreams streams;

  GroupsCommand(StandardStreams streams) {
    this.streams = streams;
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Lists the groups. SETTLED is no while a change is in progress.")
  int list(@Mixin AdminOptions options) {
    return print("/admin/groups", options);
  }

  @Command(name = "show", mixinStandardHelpOptions = true, description = "Shows one group.")
  int show(@Parameters(paramLabel = "GROUP") String group, @Mixin AdminOptions options) {
    return print("/admin/groups?" + PlacementClient.parameter("group", group), options);
  }

  @Command(
      name = "place",
      mixinStandardHelpOptions = true,
      description = {
        "Sets the voters of a group. The first one is the preferred leader.",
        "New voters catch up as learners first. Reducing the number of voters needs --force."
      })
  int place(
      @Parameters(index = "0", paramLabel = "GROUP") String group,
      @Parameters(index = "1..*", arity = "1..*", paramLabel = "NODE") List<String> voters,
      @Mixin ForceOption force,
      @Mixin EndHistoryOption history,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    String query =
        PlacementClient.parameter("group", group)
            + "&"
            + PlacementClient.parameter("voters", String.join(",", voters))
            + force.parameter();
    return new PlacementClient(streams, spec, options)
        .change(history.addTo("/admin/groups/place?" + query), Bytes.EMPTY, wait);
  }

  private int print(String path, AdminOptions options) {
    PlacementClient calls = new PlacementClient(streams, spec, options);
    if (calls.printedAsIs(path)) {
      return ExitCode.OK;
    }
    TextTable table =
        new TextTable(
            "GROUP", "SLOTS", "LEADER", "SETTLED", "WANTED", "VOTERS", "LEARNERS", "DOWN");
    for (GroupResponse group : calls.groups(path)) {
      Hosts actual = group.actual().orElse(new Hosts(List.of(), List.of()));
      table.add(
          group.name(),
          group.endSlot() == 0 ? "-" : group.firstSlot() + ".." + group.endSlot(),
          group.leader().orElse("-"),
          group.settled() ? "yes" : "no",
          PlacementClient.names(group.wanted().voters()),
          PlacementClient.names(actual.voters()),
          PlacementClient.names(actual.learners()),
          PlacementClient.names(group.down()));
    }
    calls.print(table);
    return ExitCode.OK;
  }
}
