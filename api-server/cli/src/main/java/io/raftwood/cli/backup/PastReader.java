package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Gaps;
import io.raftwood.client.transport.ParallelRequests;
import io.raftwood.client.transport.Retry;
import io.raftwood.raft.RecoveryTarget;
import io.raftwood.raft.RecoveryWindow;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Reads a cluster as it was at a past moment: a node replays each group from its history. Methods
 * throw {@link CommandFailedException}. Not thread-safe.
 */
final class PastReader {
  /** The stored lag is an upper bound with a margin, so a smaller one means nothing. */
  private static final long SKEW_MILLIS_MIN = 2000;

  private static final int ATTEMPTS = 3;

  private final CommandSession session;
  private final TransferProgress pace;
  private final ClusterSummary cluster;
  private final PastMoment moment;
  private final Map<String, Long> chosen = new TreeMap<>();
  private final Gaps gaps = new Gaps();
  private ClusterWindows windows;

  /** The time of the latest named entry so far. */
  private long namedMillis;

  /** Refuses a moment that is outside the history, as far as that shows without a replay. */
  PastReader(
      CommandSession session, TransferProgress pace, ClusterSummary cluster, PastMoment moment) {
    this.session = session;
    this.pace = pace;
    this.cluster = cluster;
    this.moment = moment;
    List<String> names = cluster.groups().stream().map(ClusterSummary.Group::name).toList();
    if (!names.containsAll(moment.indexes().keySet())) {
      throw CommandFailedException.usage("--at: the data groups are " + String.join(", ", names));
    }
    windows = ClusterWindows.ask(session, cluster);
    for (ClusterSummary.Group group : cluster.groups()) {
      moment
          .targetOf(group.name())
          .ifPresent(target -> windows.holders(group, target, Instant.now()));
    }
  }

  /** The order to read in: the named groups give the time of the others. */
  List<ClusterSummary.Group> groups() {
    return cluster.groups().stream()
        .sorted(Comparator.comparing(group -> moment.targetOf(group.name()).isEmpty()))
        .toList();
  }

  /** The positions that were read, as {@code --at} takes them. */
  String positions() {
    return chosen.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
  }

  /** The groups that were read at another moment than the one asked for. */
  Gaps gaps() {
    return gaps;
  }

  /** Runs {@code task} on the group's past state; again if a node fails. */
  void read(ClusterSummary.Group group, ClusterReader.GroupTask task) throws IOException {
    ClusterReader.GroupTask noting =
        (node, reader) -> {
          task.run(node, reader);
          chosen.put(group.name(), reader.view().getLongValue("index"));
          if (moment.indexes().containsKey(group.name())) {
            namedMillis = Math.max(namedMillis, reader.view().getLongValue("clockMillis"));
          }
        };
    Optional<RecoveryTarget> target = moment.targetOf(group.name());
    if (target.isPresent()) {
      readAt(group, target.get(), noting);
    } else {
      readUnnamed(group, noting, ATTEMPTS);
    }
  }

  /**
   * Falls back on the first later state that the group has. The last entry of a quiet group can be
   * older than all history of a busy one, which must not keep the former from being recovered.
   */
  private void readUnnamed(ClusterSummary.Group group, ClusterReader.GroupTask task, int attempts)
      throws IOException {
    RecoveryTarget wanted = RecoveryTarget.ofTime(namedMillis);
    Optional<RecoveryWindow> window = windows.atOrAfter(group.name(), wanted);
    if (window.isEmpty()) {
      ClusterReader.readNow(session, cluster, group, task);
      noteLater(group, wanted, "now");
      return;
    }
    RecoveryTarget target =
        window.get().admits(wanted) ? wanted : RecoveryTarget.ofIndex(window.get().fromIndex());
    try {
      readAt(group, target, task);
    } catch (CommandFailedException e) {
      // A node at its limit drops its oldest history all the time.
      windows = ClusterWindows.ask(session, cluster);
      if (attempts == 1 || !windows.hasDropped(group.name(), target)) {
        throw e;
      }
      readUnnamed(group, task, attempts - 1);
      return;
    }
    if (!target.equals(wanted)) {
      noteLater(group, wanted, ClusterWindows.from(window.get()));
    }
  }

  private void noteLater(ClusterSummary.Group group, RecoveryTarget wanted, String saved) {
    gaps.add(
        ("%s has no history for %s, so it is saved as of %s,"
                + " without what was deleted there in between")
            .formatted(group.name(), wanted, saved));
  }

  /** Runs {@code task} on one node after another, until one can be read to the end. */
  private void readAt(
      ClusterSummary.Group group, RecoveryTarget target, ClusterReader.GroupTask task)
      throws IOException {
    String name = group.name();
    int exitCode = ExitCode.FAILED;
    // A given time was checked; that of a named entry has passed, whatever this machine's clock
    // says.
    for (String node : windows.holders(group, target, Instant.ofEpochMilli(target.millis()))) {
      try {
        readOn(node, group, target, task);
        return;
      } catch (CommandFailedException e) {
        pace.end();
        session.warn("raftwood: " + name + " on " + node + ": " + e.reason());
        exitCode = e.exitCode() == ExitCode.FAILED ? exitCode : ExitCode.UNAVAILABLE;
      }
    }
    throw new CommandFailedException(
        exitCode,
        "no node could replay " + name + " to " + target + "; its history " + windows.range(name));
  }

  private void readOn(
      String node, ClusterSummary.Group group, RecoveryTarget target, ClusterReader.GroupTask task)
      throws IOException {
    String endpoint = cluster.addresses().get(node);
    String id = UUID.randomUUID().toString().replace("-", "");
    Runnable end =
        () ->
            session.sendToEach(
                List.of(endpoint),
                ParallelRequests.PATIENCE,
                any -> request("end").with("view", id));
    Thread onSignal = new Thread(end, "cancel-replay");
    Runtime.getRuntime().addShutdownHook(onSignal);
    try {
      JSONObject ready = replay(endpoint, id, group.name(), target);
      JSONObject view = ready.getJSONObject("view");
      if (!ClusterSummary.slotsOf(view).equals(group.slots())) {
        throw new CommandFailedException(ExitCode.UNAVAILABLE, "it is being split");
      }
      task.run(node, new GroupReader(session, endpoint, view));
      if (target.isTime()) {
        skew(group.name(), ready).ifPresent(gaps::add);
      }
    } finally {
      end.run();
      forget(onSignal);
    }
  }

  private static void forget(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The process is exiting, and must not start a replay on the next node.
      while (!Thread.interrupted()) {
        LockSupport.park();
      }
    }
  }

  private JSONObject replay(String endpoint, String id, String group, RecoveryTarget target) {
    ApiRequest poll =
        request("replay")
            .with("backup", id)
            .with("group", group)
            .with(
                target.isTime() ? "time" : "index",
                target.isTime() ? target.millis() : target.index());
    while (true) {
      JSONObject status = JSON.parseObject(session.sendTo(endpoint, poll).text());
      if ("ready".equals(status.getString("state"))) {
        return status;
      }
      if (!"running".equals(status.getString("state"))) {
        throw new CommandFailedException(ExitCode.FAILED, status.getString("reason"));
      }
      pace.waiting(
          status.getLongValue("total") == 0
              ? group + ": opening a snapshot"
              : "%s: replayed %s of at most %s entries"
                  .formatted(group, status.get("done"), status.get("total")));
    }
  }

  /** Says if the replicated time of a replay was off. */
  static Optional<String> skew(String group, JSONObject ready) {
    long lag = ready.getLongValue("lagMillis");
    long lead = ready.getLongValue("leadMillis");
    return Math.max(lag, lead) < SKEW_MILLIS_MIN
        ? Optional.empty()
        : Optional.of(
            "the time of %s was about %s s %s the wall clock, so its data is that much %s"
                .formatted(
                    group,
                    Math.max(lag, lead) / 1000,
                    lag > lead ? "behind" : "ahead of",
                    lag > lead ? "newer" : "older"));
  }

  private static ApiRequest request(String call) {
    return ApiRequest.post("/admin/backup/" + call, Target.CLUSTER, Retry.SEQUENTIAL);
  }
}
