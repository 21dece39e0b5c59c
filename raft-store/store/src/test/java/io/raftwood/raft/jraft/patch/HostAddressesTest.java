package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class HostAddressesTest {
  private static final String NAME = "n2.test";

  /** The lookups that have begun and not ended. */
  private final Queue<Runnable> lookups = new ArrayDeque<>();

  private byte last = 1;
  private boolean down;
  private final HostAddresses hosts = new HostAddresses(this::resolve, lookups::add, Duration.ZERO);

  @Test
  void aLookupThatHangsHoldsUpNobodyAndIsNotRepeated() throws UnknownHostException {
    assertThatThrownBy(() -> hosts.of(NAME)).hasMessageContaining("no response from DNS");
    lookups.remove().run();
    for (int i = 0; i < 10; i++) {
      assertThat(hosts.of(NAME).toString()).isEqualTo("n2.test/127.0.0.1");
    }
    assertThat(lookups).hasSize(1);
  }

  @Test
  void anAddressOutlastsAnOutageAndFollowsItsName() throws UnknownHostException {
    assertThat(afterALookup()).isEqualTo("127.0.0.1");
    down = true;
    last = 2;
    assertThat(afterALookup()).isEqualTo("127.0.0.1");
    down = false;
    assertThat(afterALookup()).isEqualTo("127.0.0.2");
  }

  @Test
  void anIpAddressNeedsNoLookup() throws UnknownHostException {
    assertThat(hosts.of("127.0.0.3").getHostAddress()).isEqualTo("127.0.0.3");
    assertThat(lookups).isEmpty();
  }

  private String afterALookup() throws UnknownHostException {
    hosts.known(NAME);
    lookups.remove().run();
    return hosts.of(NAME).getHostAddress();
  }

  private InetAddress[] resolve(String name) throws UnknownHostException {
    if (down) {
      throw new UnknownHostException(name);
    }
    return new InetAddress[] {InetAddress.getByAddress(name, new byte[] {127, 0, 0, last})};
  }
}
