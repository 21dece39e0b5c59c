package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PercentEncoder;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.node.Pause;
import io.raftwood.cli.node.TextTable;
import io.raftwood.server.response.ChangeResponse;
import io.raftwood.server.response.GroupResponse;
import io.raftwood.server.response.NodeResponse;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;

/** The client for membership and placement changes: requests, prints and awaits them. */
final class PlacementClient {
  private static final Duration POLL = Duration.ofMillis(500);
  private static final int CALM_POLLS = 2;

  private final StandardStreams streams;
  private final CommandSpec spec;
  private final AdminOptions options;
  private final ApiClient calls;

  /** The bytes copied by all snapshot transfers in flight at the last poll. */
  private long copiedBytes;

  PlacementClient(StandardStreams streams, CommandSpec spec, AdminOptions options) {
    this.streams = streams;
    this.spec = spec;
    this.options = options;
    this.calls = options.client();
  }

  /** {@code name=value} of a query, with {@code value} encoded. */
  static String parameter(String name, String value) {
    return name + "=" + PercentEncoder.URL.encode(Bytes.utf8(value));
  }

  /** Requests a change, prints it and optionally waits for it; returns the exit code. */
  int change(String path, Bytes body, WaitOptions wait) {
    return change(path, body, wait, this::unsettled);
  }

  /** Requests a change that is complete once {@code open} returns no pending work. */
  int change(String path, Bytes body, WaitOptions wait, Supplier<List<String>> open) {
    String response = calls.post(path, body);
    ChangeResponse accepted = ResponseBody.read(response, ChangeResponse.class);
    if (options.json()) {
      out().println(response.strip());
    } else {
      print(accepted);
    }
    out().flush();
    if (wait.wanted() && accepted.growing().orElse(false)) {
      new GrowthWait(spec, options, calls).follow(accepted.epoch(), wait);
    } else if (wait.wanted()) {
      follow(wait, open);
    }
    return ExitCode.OK;
  }

  private void print(ChangeResponse response) {
    out().println("accepted, epoch " + response.epoch());
    response
        .groups()
        .forEach(group -> out().println("  " + group.name() + ": " + names(group.voters())));
    response.warning().ifPresent(warning -> out().println("warning: " + warning));
  }

  /** Polls until nothing is pending twice in a row: reports are up to half a second old. */
  private void follow(WaitOptions wait, Supplier<List<String>> open) {
    Duration limit = wait.limit();
    long deadline = System.nanoTime() + limit.toNanos();
    boolean terminal = streams.errTerminal().getAsBoolean();
    int calm = 0;
    while (calm < CALM_POLLS) {
      long copiedBefore = copiedBytes;
      List<String> left = openNow(open);
      if (copiedBytes > copiedBefore && wait.extendsWithProgress()) {
        deadline = System.nanoTime() + limit.toNanos();
      }
      calm = left.isEmpty() ? calm + 1 : 0;
      if (System.nanoTime() - deadline > 0) {
        throw new CommandFailedException(
            ExitCode.UNAVAILABLE,
            "not done after "
                + limit.toSeconds()
                + " s; the change continues in the background. Waiting for: "
                + String.join(", ", left));
      }
      if (terminal) {
        progress(left);
      }
      if (calm < CALM_POLLS) {
        Pause.of(POLL);
      }
    }
    if (terminal) {
      spec.commandLine().getErr().print("\r\033[K");
      spec.commandLine().getErr().flush();
    }
    if (!options.json()) {
      out().println("done");
      out().flush();
    }
  }

  private void progress(List<String> left) {
    spec.commandLine().getErr().print("\r\033[Kwaiting for " + String.join(", ", left));
    spec.commandLine().getErr().flush();
  }

  /** Counts a failed poll as pending work, since leaders change during the wait. */
  private static List<String> openNow(Supplier<List<String>> open) {
    try {
      return open.get();
    } catch (CommandFailedException e) {
      return List.of("a response");
    }
  }

  /** The groups whose actual placement differs from the desired one. */
  List<String> unsettled() {
    List<String> open = new ArrayList<>();
    long copied = 0;
    for (GroupResponse group : groups("/admin/groups")) {
      if (!group.settled()) {
        StringBuilder text = new StringBuilder(group.name());
        for (var copy : group.copies().orElse(Map.of()).entrySet()) {
          copied += copy.getValue().doneBytes();
          text.append(" (" + copy.getKey() + " " + StatusReport.progress(copy.getValue()) + ")");
        }
        open.add(text.toString());
      }
    }
    copiedBytes = copied;
    return open;
  }

  /** The groups that are unsettled or not led by their preferred leader. */
  List<String> notLedByTheirFirst() {
    List<String> open = unsettled();
    for (GroupResponse group : groups("/admin/groups")) {
      String first = group.wanted().voters().get(0);
      if (!group.leader().equals(Optional.of(first))) {
        open.add(group.name() + " led by " + first);
      }
    }
    return open;
  }

  /** The pending work until {@code node} leads {@code group}. */
  List<String> notLedBy(String group, String node) {
    return groups("/admin/groups?" + parameter("group", group)).stream()
        .filter(found -> !found.leader().equals(Optional.of(node)))
        .map(found -> group + " led by " + node)
        .toList();
  }

  /** The pending work until the node {@code name} has left the cluster map. */
  List<String> listed(String name) {
    return nodes().stream()
        .filter(node -> node.identity().name().equals(name))
        .map(node -> "node " + name + " to leave")
        .toList();
  }

  List<GroupResponse> groups(String path) {
    return ResponseBody.list(calls.get(path), GroupResponse.class);
  }

  List<NodeResponse> nodes() {
    return nodes(calls);
  }

  static List<NodeResponse> nodes(ApiClient calls) {
    return ResponseBody.list(calls.get("/admin/nodes"), NodeResponse.class);
  }

  /** Prints the raw response if JSON output was requested; returns whether it did. */
  boolean printedAsIs(String path) {
    if (options.json()) {
      out().println(calls.get(path).strip());
      out().flush();
    }
    return options.json();
  }

  /** The response body of a GET of {@code path}. */
  String text(String path) {
    return calls.get(path);
  }

  void print(TextTable table) {
    out().print(table);
    out().flush();
  }

  /** Separated by commas; a hyphen if there are none. */
  static String names(List<?> names) {
    return names.isEmpty()
        ? "-"
        : names.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
