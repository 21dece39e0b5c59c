package io.raftwood.server.client.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.access.WrongPasswords.Guesser;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WrongPasswordsTest {
  private static final Guesser GUESSER = new Guesser(Bytes.utf8("here"), "al");

  private long now = Long.MAX_VALUE - 5;
  private final WrongPasswords wrong = new WrongPasswords(() -> now);

  private void pass(long seconds) {
    now += TimeUnit.SECONDS.toNanos(seconds);
  }

  @Test
  void pausesGrowToAMinute() {
    List<Integer> pauses = new ArrayList<>();
    for (int i = 0; i < 13; i++) {
      int pause = 0;
      while (wrong.begin(GUESSER) > 0) {
        pass(1);
        pause++;
      }
      pauses.add(pause);
    }
    assertThat(pauses).containsExactly(0, 0, 0, 0, 0, 1, 2, 4, 8, 16, 32, 60, 60);
  }

  @Test
  void tryThatWasNotMadeDoesNotCount() {
    for (int i = 0; i < 50; i++) {
      assertThat(wrong.begin(GUESSER)).isZero();
      wrong.undone(GUESSER);
    }
  }

  @Test
  void othersDoNotWait() {
    for (int i = 0; i < 5; i++) {
      wrong.begin(GUESSER);
    }
    assertThat(wrong.begin(GUESSER)).isPositive();
    assertThat(wrong.begin(new Guesser(Bytes.utf8("there"), "al"))).isZero();
    assertThat(wrong.begin(new Guesser(GUESSER.client(), "bob"))).isZero();
  }

  @Test
  void rightPasswordAndTimeMakeGood() {
    for (int i = 0; i < 5; i++) {
      wrong.begin(GUESSER);
    }
    pass(1);
    assertThat(wrong.begin(GUESSER)).isZero();
    wrong.right(GUESSER);
    for (int i = 0; i < 5; i++) {
      assertThat(wrong.begin(GUESSER)).isZero();
    }
    pass(3600);
    assertThat(wrong.begin(GUESSER)).isZero();
    assertThat(wrong.begin(GUESSER)).isZero();
  }

  @Test
  void wrongHeaderIsKnownWhileTheUserIsTheSame() {
    Bytes digest = Bytes.utf8("digest");
    assertThat(wrong.isKnown(digest, Optional.empty())).isFalse();
    wrong.wrong(digest, Optional.empty());
    assertThat(wrong.isKnown(digest, Optional.empty())).isTrue();
    assertThat(wrong.isKnown(digest, Optional.of(CredentialCheckTest.user("al", "x", 1))))
        .isFalse();
  }

  @Test
  void ofAnIpv6AddressTheNetworkCounts() throws UnknownHostException {
    Bytes one = ClientNetwork.of(InetAddress.getByName("2001:db8:0:1::1"));
    assertThat(ClientNetwork.of(InetAddress.getByName("2001:db8:0:1:2:3:4:5"))).isEqualTo(one);
    assertThat(ClientNetwork.of(InetAddress.getByName("2001:db8:0:2::1"))).isNotEqualTo(one);
    assertThat(ClientNetwork.of(InetAddress.getByName("10.0.0.1")))
        .isNotEqualTo(ClientNetwork.of(InetAddress.getByName("10.0.0.2")));
  }
}
