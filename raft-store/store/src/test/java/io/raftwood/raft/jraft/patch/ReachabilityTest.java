package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReachabilityTest {
  private static final String ADDRESS = "10.0.0.2:7401";

  private final List<String> log = new ArrayList<>();
  private long now = 5;
  private final Reachability.Peer peer = new Reachability(() -> now, log::add).peer(ADDRESS);

  @Test
  void aDeadPeerIsSaidOnceAndItsReturnOnce() {
    failFor(60);
    assertThat(log).containsExactly(ADDRESS + " is unreachable: refused");
    peer.replied();
    peer.replied();
    assertThat(log).hasSize(2).last().isEqualTo(ADDRESS + " is reachable again after 60 s");
  }

  @Test
  void aShortSilenceIsNotSaid() {
    for (int i = 0; i < 20; i++) {
      failFor(2);
      peer.replied();
    }
    assertThat(log).isEmpty();
  }

  @Test
  void thereIsAReminderNowAndThen() {
    failFor((int) TimeUnit.HOURS.toSeconds(2));
    assertThat(log).hasSizeBetween(3, 5).last().asString().contains("has been unreachable for");
  }

  private void failFor(int seconds) {
    for (int i = 0; i < 10 * seconds; i++) {
      peer.failed("refused");
      now += TimeUnit.MILLISECONDS.toNanos(100);
    }
  }
}
