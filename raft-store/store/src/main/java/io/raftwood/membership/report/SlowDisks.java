package io.raftwood.membership.report;

import io.raftwood.admin.Alarm;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.cluster.ClusterFields;
import io.raftwood.peer.PeerService;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The nodes that say that their disks are slow. They do so in a message of its own, from a thread
 * that no disk holds up; a node that sends none has a fast disk. Thread-safe; no method blocks.
 */
public final class SlowDisks implements PeerService {
  private static final Layout<Report> REPORT =
      Layout.inFormat(
          1,
          f ->
              new Report(
                  f.field(Report::node, ClusterFields.NAME),
                  f.counter(Report::latencyMillis),
                  f.counter(Report::stalledMillis)));

  private final LongSupplier nanoClock;
  private final Map<String, Heard> nodes = new ConcurrentHashMap<>();

  /**
   * What a node says of its disk.
   *
   * @param latencyMillis its longest recent write
   * @param stalledMillis how long its stall has lasted; 0 if there is none
   */
  public record Report(String node, long latencyMillis, long stalledMillis) {
    public Bytes encode() {
      return REPORT.encode(this);
    }
  }

  private record Heard(long nanos, Report report) {}

  SlowDisks(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    return serve(Optional.empty(), request);
  }

  @Override
  public CompletableFuture<Bytes> serve(Optional<String> sender, Bytes request) {
    Report report = REPORT.decode(request);
    return PeerService.refusal(sender, report.node).orElseGet(() -> heard(report));
  }

  @Override
  public boolean isQuick(Bytes head) {
    return true;
  }

  private CompletableFuture<Bytes> heard(Report report) {
    nodes.values().removeIf(heard -> !isRecent(heard));
    nodes.put(report.node, new Heard(nanoClock.getAsLong(), report));
    return CompletableFuture.completedFuture(Bytes.EMPTY);
  }

  /**
   * Whether the disk of {@code node} is more than twice as fast as one that has so far {@code
   * waited}.
   */
  public boolean isSounder(String node, Duration waited) {
    return reportOf(node)
        .map(report -> report.stalledMillis == 0 && report.latencyMillis < waited.toMillis() / 2)
        .orElse(true);
  }

  /** Whether {@code node} says that its disk has stalled. */
  public boolean hasStalled(String node) {
    return reportOf(node).filter(report -> report.stalledMillis > 0).isPresent();
  }

  private Optional<Report> reportOf(String node) {
    return Optional.ofNullable(nodes.get(node)).filter(this::isRecent).map(Heard::report);
  }

  /** An alarm for each stalled disk. */
  public List<Alarm> alarms() {
    return nodes.values().stream()
        .filter(heard -> isRecent(heard) && heard.report.stalledMillis > 0)
        .map(Heard::report)
        .map(report ->
            new Alarm(
                "stall:" + report.node,
                "its disk has not completed a write for " + report.stalledMillis / 1000 + " s"))
        .sorted(Comparator.comparing(Alarm::name))
        .toList();
  }

  private boolean isRecent(Heard heard) {
    return nanoClock.getAsLong() - heard.nanos <= StatusBoard.FRESH.toNanos();
  }
}
