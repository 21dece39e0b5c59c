package io.raftwood.server.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class AccessControlTest {
  private static final String NODE = "198.18.0.1";

  @Test
  void theMachineItselfComesFromLoopbackOrFromTheAddressItReaches() throws UnknownHostException {
    assertThat(own("127.0.0.1", "127.0.0.1")).isTrue();
    assertThat(own("::1", "::1")).isTrue();
    assertThat(own(NODE, NODE)).isTrue();
    assertThat(own("198.18.0.2", NODE)).isFalse();
    assertThat(own("10.0.0.7", "127.0.0.1")).isFalse();
  }

  private static boolean own(String source, String reached) throws UnknownHostException {
    return AccessControl.isOwn(InetAddress.getByName(source), InetAddress.getByName(reached));
  }
}
