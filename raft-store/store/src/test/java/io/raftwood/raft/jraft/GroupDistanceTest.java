package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.raftwood.bytes.Bytes;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupDistanceTest {
  /** A node's port is its distance, and port 999 has never replied. */
  private final GroupDistance distance =
      new GroupDistance(
          new PeerTransport() {
            @Override
            public CompletableFuture<Bytes> call(
                NodeAddress address, PeerMessageKind kind, Bytes request, Duration timeout) {
              throw new AssertionError("nothing is sent");
            }

            @Override
            public long distanceNanos(NodeAddress address) {
              return address.port() % 999;
            }
          });

  @ParameterizedTest
  @CsvSource({"1, 0", "1 30, 30", "1 80 2, 2", "1 999 80, 80", "1 999 999, 0", "1 90 2 30 80, 30"})
  void aLeadersIsThatOfTheFarthestVoterOfItsNearestMajority(String ports, long expected) {
    List<PeerId> voters =
        Stream.of(ports.split(" ")).map(port -> new PeerId("n", Integer.parseInt(port))).toList();

    assertThat(distance.toMajority(voters.get(0), voters)).isEqualTo(expected);
  }
}
