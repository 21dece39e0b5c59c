package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MovedPeersTest {
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private List<InetAddress> addresses = List.of();

  @Test
  void closesAConnectionOnlyWhenItsNameLeadsElsewhere() {
    InetAddress old = MovedPeers.resolve("127.0.0.1").get(0);
    InetAddress next = MovedPeers.resolve("127.0.0.2").get(0);
    MovedPeers.watch(channel, old, () -> addresses, Runnable::run);

    assertThat(staysOpenWith(old)).isTrue();
    assertThat(staysOpenWith()).isTrue();
    assertThat(staysOpenWith(next, old)).isTrue();
    assertThat(staysOpenWith(next)).isFalse();
  }

  private boolean staysOpenWith(InetAddress... resolved) {
    addresses = List.of(resolved);
    channel.advanceTimeBy(MovedPeers.CHECK_SECONDS, TimeUnit.SECONDS);
    channel.runPendingTasks();
    return channel.isOpen();
  }
}
