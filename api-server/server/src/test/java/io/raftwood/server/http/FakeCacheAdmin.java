package io.raftwood.server.http;

import io.raftwood.admin.Alarm;
import io.raftwood.admin.CacheAdmin;
import io.raftwood.admin.HealthCheck;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** A cache in its third epoch, without a leader. Thread-safe. */
final class FakeCacheAdmin implements CacheAdmin {
  /** What it adds to the checks of readiness. */
  final List<HealthCheck> checks = new CopyOnWriteArrayList<>();

  private volatile boolean waived;

  @Override
  public long epoch() {
    return 3;
  }

  @Override
  public Optional<String> leader() {
    return Optional.empty();
  }

  @Override
  public boolean isWaived() {
    return waived;
  }

  @Override
  public List<Alarm> alarms() {
    return List.of();
  }

  @Override
  public Optional<String> resetObstacle(long epoch) {
    return epoch > epoch() ? Optional.of("not begun") : Optional.empty();
  }

  @Override
  public CompletableFuture<Boolean> reset(long epoch) {
    waived = true;
    return CompletableFuture.completedFuture(true);
  }
}
