package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSON;
import io.raftwood.backup.HistoryViews;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.text.Cell;
import io.raftwood.raft.RecoveryTarget;
import io.raftwood.raft.RecoveryWindow;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The history that the nodes of a cluster keep.
 *
 * @param nodes by name, those that have responded
 * @param silent the nodes that have not
 */
record ClusterWindows(Map<String, HistoryViews.Kept> nodes, Set<String> silent) {
  private static final Duration WAIT = Duration.ofSeconds(5);

  /** Asks all nodes, and fails if none keeps history. */
  static ClusterWindows ask(CommandSession session, ClusterSummary cluster) {
    ApiRequest request = ApiRequest.of("GET", "/admin/backup/history");
    Map<String, ApiResponse> responses = new HashMap<>();
    session
        .sendToEach(cluster.addresses().values(), WAIT, node -> request)
        .forEach(response -> responses.put(response.endpoint(), response));
    ClusterWindows found = new ClusterWindows(new TreeMap<>(), new TreeSet<>());
    cluster
        .addresses()
        .forEach((node, endpoint) -> {
          ApiResponse response = responses.get(endpoint);
          if (response != null && response.ok()) {
            found.nodes.put(node, JSON.parseObject(response.text(), HistoryViews.Kept.class));
          } else {
            found.silent.add(node);
          }
        });
    if (found.nodes.isEmpty()) {
      // Fails with the nodes' own reason, such as a missing role.
      session.send(request);
    }
    found.silent.forEach(
        node -> session.warn("raftwood: warning: " + node + " did not report its history"));
    if (found.nodes.values().stream().allMatch(kept -> kept.retentionMillis() == 0)) {
      throw found.refusal("no node keeps history: see history.retention");
    }
    return found;
  }

  private CommandFailedException refusal(String why) {
    return new CommandFailedException(
        silent.isEmpty() ? ExitCode.FAILED : ExitCode.UNAVAILABLE, why);
  }

  private List<RecoveryWindow> on(String node, String group) {
    return nodes.get(node).groups().getOrDefault(group, List.of());
  }

  /** The nodes that can replay {@code group} to {@code target}, followers first; at least one. */
  List<String> holders(ClusterSummary.Group group, RecoveryTarget target, Instant now) {
    boolean future = target.isTime() && target.millis() > now.toEpochMilli();
    List<String> holders =
        Stream.concat(group.hosts().stream(), nodes.keySet().stream())
            .distinct()
            .filter(nodes::containsKey)
            .filter(node ->
                on(node, group.name()).stream()
                    .anyMatch(window ->
                        window.admits(target) && (!future || target.millis() <= window.toMillis())))
            .toList();
    if (holders.isEmpty()) {
      throw refusal(
          target + " is outside the history of " + group.name() + ", which " + range(group.name()));
    }
    return holders;
  }

  /** The window of {@code group} that has the time {@code target}, or else the next one. */
  Optional<RecoveryWindow> atOrAfter(String group, RecoveryTarget target) {
    return onAll(group).stream()
        .filter(window -> window.open() || window.hasPassed(target))
        .findFirst();
  }

  /** Whether it is certain that no node can replay {@code group} to {@code target}. */
  boolean hasDropped(String group, RecoveryTarget target) {
    return silent.isEmpty() && onAll(group).stream().noneMatch(window -> window.admits(target));
  }

  private List<RecoveryWindow> onAll(String group) {
    return RecoveryWindow.merged(
        nodes.keySet().stream().flatMap(node -> on(node, group).stream()).toList());
  }

  /** What all nodes together have of {@code group}, as a predicate of a sentence. */
  String range(String group) {
    List<RecoveryWindow> all = onAll(group);
    return all.isEmpty()
        ? "is empty"
        : all.stream()
            .map(window ->
                "from %s to %s (indexes %s to %s)"
                    .formatted(from(window), to(window), window.fromIndex(), window.toIndex()))
            .collect(Collectors.joining(", and ", "reaches ", ""));
  }

  /** Prints a row for each window of each replica. */
  void print(CommandSession session, ClusterSummary cluster) {
    for (ClusterSummary.Group group : cluster.groups()) {
      String name = group.name();
      for (String node : nodes.keySet()) {
        on(node, name).forEach(window -> session.row(row(name, node, window)));
      }
      if (nodes.keySet().stream().allMatch(node -> on(node, name).isEmpty())) {
        session.warn("raftwood: warning: " + name + " has no history");
      }
    }
    session.end();
  }

  private static List<Cell> row(String group, String node, RecoveryWindow window) {
    return List.of(
        Cell.word("group", group),
        Cell.word("node", node),
        Cell.word("from", from(window)),
        Cell.word("to", to(window)),
        Cell.of("first", window.fromIndex()),
        Cell.of("last", window.toIndex()));
  }

  static String from(RecoveryWindow window) {
    return Instant.ofEpochMilli(window.fromMillis()).toString();
  }

  private static String to(RecoveryWindow window) {
    return window.open() ? "now" : Instant.ofEpochMilli(window.toMillis()).toString();
  }
}
