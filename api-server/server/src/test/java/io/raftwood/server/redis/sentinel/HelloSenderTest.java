package io.raftwood.server.redis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.peer.NodeAddress;
import io.raftwood.server.redis.sentinel.Hello.Choice;
import io.raftwood.server.redis.sentinel.Hello.Ports;
import io.raftwood.server.redis.sentinel.Hello.State;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** How many hellos n1 sends to n2. */
class HelloSenderTest {
  private static final List<NodeRecord> NODES = List.of(node("n1"), node("n2"));

  private CompletableFuture<Bytes> reply = CompletableFuture.completedFuture(Bytes.EMPTY);
  private State own = State.READY;
  private State theirs = State.READY;
  private int messages;
  private final HelloSender sender =
      new HelloSender(
          (to, kind, request, timeout) -> {
            messages++;
            return reply;
          },
          node -> Optional.of(hello(node, theirs)));

  @Test
  void nodesOfAnEarlierReleaseGetTwoASecond() {
    assertThat(sentIn(40, false)).isEqualTo(20);
  }

  @Test
  void whereReportsCountOnlyNewsGoesAtOnce() {
    assertThat(sentIn(30, true)).isEqualTo(2);

    own = State.STOPPING;
    assertThat(sentIn(1, true)).isOne();
    assertThat(sentIn(10, true)).isZero();
  }

  @Test
  void aNodeThatHasRestartedGetsOneAtOnce() {
    sentIn(1, true);
    theirs = State.UNAVAILABLE;

    assertThat(sentIn(1, true)).isOne();
    assertThat(sentIn(10, true)).isZero();
  }

  @Test
  void oneThatFailsIsRepeatedAndOneInFlightIsNotOvertaken() {
    reply = CompletableFuture.failedFuture(new IOException("down"));
    assertThat(sentIn(10, true)).isEqualTo(5);

    reply = new CompletableFuture<>();
    assertThat(sentIn(100, true)).isOne();
    own = State.STOPPING;
    assertThat(sentIn(10, true)).isZero();
  }

  private int sentIn(int calls, boolean reportsCount) {
    messages = 0;
    for (int i = 0; i < calls; i++) {
      sender.send(hello("n1", own), NODES, reportsCount);
    }
    return messages;
  }

  private static Hello hello(String node, State state) {
    return new Hello(node, state, node, new Ports(6379, 26379), Ports.NONE, Choice.NONE);
  }

  private static NodeRecord node(String name) {
    var address = new NodeAddress(name, 1);
    return new NodeRecord(name, address, address, "a".repeat(32), 0, 1);
  }
}
