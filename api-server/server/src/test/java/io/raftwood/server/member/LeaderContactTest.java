package io.raftwood.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LeaderContactTest {
  private static final List<String> GROUPS = List.of("a", "b");

  private final AtomicLong nanos = new AtomicLong();
  private final LeaderContact contact = new LeaderContact(Duration.ofSeconds(2), nanos::get);

  private void after(int seconds, List<String> groups, String... led) {
    nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    contact.tick(groups, List.of(led)::contains);
  }

  @Test
  void neitherElectionsNorAPauseOfTheNodeCount() {
    for (int election = 0; election < 3; election++) {
      after(60, GROUPS);
      after(5, GROUPS);
      assertThat(contact.lost()).isEmpty();
      after(1, GROUPS, "a", "b");
    }
  }

  @Test
  void aNodeIsCutOffWhileAllGroupsAreLost() {
    after(0, GROUPS, "a");
    after(6, GROUPS);
    assertThat(contact.lost()).containsExactly("b");
    assertThat(contact.isCutOff()).isFalse();
    after(6, GROUPS);
    assertThat(contact.isCutOff()).isTrue();
    after(1, GROUPS, "b");
    assertThat(contact.isCutOff()).isFalse();
  }

  @Test
  void soIsOneThatFindsNoCluster() {
    after(0, List.of());
    assertThat(contact.isCutOff()).isFalse();
    after(6, List.of());
    assertThat(contact.isCutOff()).isTrue();
    after(1, GROUPS);
    assertThat(contact.isCutOff()).isTrue();
  }
}
