package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MovedPeersTest {
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private List<InetAddress> addresses = List.of();

  @Test
  void closesAConnectionOnlyWhenItsNameLeadsElsewhere() throws UnknownHostException {
    InetAddress old = InetAddress.getByName("127.0.0.1");
    InetAddress next = InetAddress.getByName("127.0.0.2");
    MovedPeers.watch(channel, old, () -> addresses);

    assertThat(staysOpenWith(old)).isTrue();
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
