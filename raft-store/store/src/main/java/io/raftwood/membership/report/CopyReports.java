package io.raftwood.membership.report;

import io.raftwood.admin.Alarm;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.cluster.ClusterFields;
import io.raftwood.peer.PeerService;
import io.raftwood.raft.CopyProgress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The status of snapshot transfers in the cluster: their progress, and those for which a leader has
 * stopped retaining its log. A node sends this in a separate message with each report, and only
 * while it has something to report. Thread-safe; no method blocks.
 */
public final class CopyReports implements PeerService {
  /** The time of three reports. */
  static final Duration MEMORY = Duration.ofMillis(1500);

  private static final CopyProgress NONE = new CopyProgress(0, 0);

  private static final Layout<CopyProgress> PROGRESS =
      f -> new CopyProgress(f.counter(CopyProgress::doneBytes), f.counter(CopyProgress::leftBytes));

  private static final Layout<Replica> REPLICA =
      f ->
          new Replica(
              f.text(Replica::group),
              Optional.of(f.field(replica -> replica.progress.orElse(NONE), PROGRESS))
                  .filter(progress -> !progress.equals(NONE)),
              f.field(Replica::alarm, ClusterFields.TEXT_OR_NONE));

  private static final Layout<Report> REPORT =
      Layout.inFormat(
          1,
          f ->
              new Report(
                  f.field(Report::node, ClusterFields.NAME), f.list(Report::replicas, REPLICA)));

  private final LongSupplier nanoClock;
  private final Map<String, Heard> nodes = new ConcurrentHashMap<>();

  /**
   * The snapshot transfer status of one replica.
   *
   * @param progress of the snapshot that it is copying
   * @param alarm for which followers it has given up as their leader, and why
   */
  public record Replica(String group, Optional<CopyProgress> progress, Optional<String> alarm) {}

  private record Report(String node, List<Replica> replicas) {}

  private record Heard(long nanos, List<Replica> replicas) {}

  CopyReports(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** What the node called {@code node} sends. */
  public static Bytes message(String node, List<Replica> replicas) {
    return REPORT.encode(new Report(node, replicas));
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    return serve(Optional.empty(), request);
  }

  @Override
  public CompletableFuture<Bytes> serve(Optional<String> sender, Bytes request) {
    Report report = REPORT.decode(request);
    return PeerService.refusal(sender, report.node)
        .orElseGet(() -> {
          accept(report.node, report.replicas);
          return CompletableFuture.completedFuture(Bytes.EMPTY);
        });
  }

  /** Replaces what is known of {@code node}. */
  public void accept(String node, List<Replica> replicas) {
    nodes.values().removeIf(heard -> !isRecent(heard));
    nodes.put(node, new Heard(nanoClock.getAsLong(), replicas));
  }

  /** The progress of the snapshot that the replica of {@code group} on {@code node} receives. */
  public Optional<CopyProgress> progress(String node, String group) {
    return Optional.ofNullable(nodes.get(node)).filter(this::isRecent).stream()
        .flatMap(heard -> heard.replicas.stream())
        .filter(replica -> replica.group.equals(group))
        .flatMap(replica -> replica.progress.stream())
        .findFirst();
  }

  /** An alarm for each group whose leader has stopped retaining its log for a transfer. */
  public List<Alarm> alarms() {
    return nodes.values().stream()
        .filter(this::isRecent)
        .flatMap(heard -> heard.replicas.stream())
        .flatMap(one -> one.alarm.map(text -> new Alarm("copy:" + one.group, text)).stream())
        .sorted(Comparator.comparing(Alarm::name))
        .toList();
  }

  private boolean isRecent(Heard heard) {
    return nanoClock.getAsLong() - heard.nanos < MEMORY.toNanos();
  }
}
