package io.raftwood.membership.cache;

import io.raftwood.admin.Alarm;
import io.raftwood.cluster.CacheGroup;
import io.raftwood.cluster.CacheVoter;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.StatusBoard;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Tracks how long the cache has had no leader, as this node sees it, and whether a reset would
 * help. {@link #tick} about every 500 ms. Thread-safe; nothing blocks.
 */
public final class CacheOutage {
  /** Long enough for an election or a new epoch, so that readiness waits for those. */
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final ClusterDirectory directory;
  private final StatusBoard board;
  private final LongSupplier nanoClock;
  private volatile long lastLedNanos;
  private volatile long waivedUntilNanos;

  public CacheOutage(ClusterDirectory directory, StatusBoard board, LongSupplier nanoClock) {
    this.directory = directory;
    this.board = board;
    this.nanoClock = nanoClock;
    this.lastLedNanos = nanoClock.getAsLong();
    this.waivedUntilNanos = lastLedNanos;
  }

  /** Notes whether the cache has a leader. One that has not begun misses none. */
  public void tick() {
    if (group().isEmpty() || leader().isPresent()) {
      lastLedNanos = nanoClock.getAsLong();
    }
  }

  /** The cache's group, once it has begun. */
  public Optional<CacheGroup> group() {
    return directory.map().flatMap(CacheOutage::begun);
  }

  private static Optional<CacheGroup> begun(ClusterMap map) {
    return map.cache().groups().stream().filter(group -> group.epoch() > 0).findFirst();
  }

  /** The node that reports that it leads: a learner would still name one that has stepped down. */
  public Optional<String> leader() {
    return group()
        .flatMap(group -> board.leader(group.name(), StatusBoard.FRESH))
        .map(NodeReport::node);
  }

  /** Whether readiness ignores the cache. */
  public boolean isWaived() {
    return isLong() || nanoClock.getAsLong() - waivedUntilNanos < 0;
  }

  /** Has readiness ignore the cache for a while: a reset takes it from all nodes at once. */
  public void waive() {
    waivedUntilNanos = nanoClock.getAsLong() + LIMIT.toNanos();
  }

  /** An alarm if the outage is a long one. */
  public List<Alarm> alarms() {
    return group().filter(group -> isLong()).map(this::alarm).stream().toList();
  }

  private Alarm alarm(CacheGroup group) {
    return new Alarm(
        "cache:" + group.base(),
        "no leader for "
            + duration().toSeconds()
            + " s, so cache requests fail: start the nodes that are down, or run 'raftwood admin"
            + " cache reset'");
  }

  private boolean isLong() {
    return duration().compareTo(LIMIT) >= 0;
  }

  private Duration duration() {
    return Duration.ofNanos(nanoClock.getAsLong() - lastLedNanos);
  }

  /**
   * Why no new epoch would follow if all nodes that are up gave up their votes of {@code epoch}.
   */
  public Optional<String> resetObstacle(long epoch) {
    Optional<ClusterMap> map = directory.map();
    Optional<CacheGroup> group = map.flatMap(CacheOutage::begun);
    if (group.isEmpty() || group.get().epoch() < epoch) {
      return Optional.of("epoch " + epoch + " of the cache has not begun");
    }
    return group.get().epoch() > epoch || canRestart(map.get(), group.get())
        ? Optional.empty()
        : Optional.of(
            "too few of the cache's voters are up: start them first, or name the lost ones with --lost");
  }

  private boolean canRestart(ClusterMap map, CacheGroup group) {
    List<String> voters = map.group(group.name()).map(GroupRecord::voters).orElse(List.of());
    long founders = map.cache().founders(voters).stream().filter(this::isUp).count();
    return 2 * founders > voters.size()
        && Stream.of(group.seated(), group.next()).noneMatch(seats -> survives(map, seats));
  }

  /** Whether a quorum of {@code seats} is on nodes that a reset does not reach. */
  private boolean survives(ClusterMap map, List<CacheVoter> seats) {
    long kept = seats.stream().filter(seat -> map.cache().present(seat) && !isUp(seat)).count();
    return 2 * kept > seats.size();
  }

  private boolean isUp(CacheVoter seat) {
    return board.report(seat.node(), StatusBoard.FRESH).isPresent();
  }
}
