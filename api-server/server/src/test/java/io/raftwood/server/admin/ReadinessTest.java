package io.raftwood.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.admin.HealthCheck;
import io.raftwood.cluster.CacheMember;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.raft.DiskWatch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReadinessTest {
  private static final ClusterMap FORMED = InitialPlacement.of(Formations.of(3, 1));

  private final ClusterDirectory cluster = new ClusterDirectory();
  private boolean usersRead = true;

  /** Else an operator who gives it replicas at once is told that it has no memory for the cache. */
  @Test
  void aNodeWhoseMemoryIsNotKnownYetIsNotReady() {
    cluster.offer(FORMED);
    assertThat(failing(true)).contains("cache");
    assertThat(failing(false)).doesNotContain("cache");
    CacheMember memory = new CacheMember("n1", Formations.incarnation(1), 1);
    CacheRoster roster = new CacheRoster(List.of(memory), FORMED.cache().groups());
    cluster.offer(
        new ClusterMap(
            FORMED.clusterId(), FORMED.epoch() + 1, FORMED.nodes(), FORMED.groups(), roster));
    assertThat(failing(true)).doesNotContain("cache");
  }

  @Test
  void waitsUntilItKnowsItsUsers() {
    usersRead = false;
    assertThat(failing(false)).contains("users");
    usersRead = true;
    assertThat(failing(false)).doesNotContain("users");
  }

  private List<String> failing(boolean takesPartInCache) {
    Readiness readiness =
        new Readiness(
            "n1",
            cluster,
            new StatusBoard(() -> 0),
            new Readiness.Replicas(
                group -> Optional.empty(),
                new DiskWatch(),
                new LeaderlessGroups(Duration.ZERO, () -> 0)),
            new Readiness.Meta(() -> true, () -> usersRead),
            new Readiness.Cache(takesPartInCache, () -> false),
            List.of());
    return readiness.checks().stream()
        .filter(check -> !check.passed())
        .map(HealthCheck::name)
        .toList();
  }
}
