package io.raftwood.client;

import static io.raftwood.client.ScriptedNodes.error;
import static io.raftwood.client.ScriptedNodes.lost;
import static io.raftwood.client.ScriptedNodes.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.client.ScriptedNodes.Seen;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LockTest {
  private static final ScriptedNodes.Step ACQUIRED =
      ok("{\"branch\":\"then\"}\n{\"status\":200}\n{\"status\":200,\"rev\":17}\n");

  private final ScriptedNodes nodes = new ScriptedNodes();

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void aLostResponseIsSettledByTheRetry() throws IOException {
    try (Lock lock =
        nodes.patient(nodes.node(lost()), nodes.node(ACQUIRED)).lock("l", Duration.ofHours(1))) {
      assertThat(lock.fencingToken()).isEqualTo(17);
      assertThat(nodes.seen)
          .extracting(Seen::key)
          .hasSize(2)
          .containsOnly(nodes.seen.getFirst().key());
    }
  }

  @Test
  void anAcquisitionOfUnknownOutcomeIsRepeatedAndReleased() throws Exception {
    CountDownLatch released = new CountDownLatch(1);
    Database db =
        nodes.patient(
            nodes.node(
                lost(),
                error("unauthorized"),
                ACQUIRED,
                exchange -> {
                  ACQUIRED.respond(exchange);
                  released.countDown();
                }));

    assertThatThrownBy(() -> db.lock("l", Duration.ofHours(1)))
        .isInstanceOf(OutcomeUnknownException.class);

    assertThat(released.await(1, TimeUnit.MINUTES)).isTrue();
    assertThat(nodes.seen.get(2)).isEqualTo(nodes.seen.getFirst());
    assertThat(nodes.seen.get(3).body()).contains("\"if\":\"get\"", "\"then\":\"del\"");
  }

  @Test
  void aHolderThatIsCutOffLearnsOfIt() throws Exception {
    Lock lock =
        nodes.patient(nodes.node(ACQUIRED, nodes.frozen())).lock("l", Duration.ofSeconds(3));
    CountDownLatch lost = new CountDownLatch(1);
    lock.onLost(lost::countDown);

    assertThat(lost.await(20, TimeUnit.SECONDS))
        .as("it does not wait for the client's timeout")
        .isTrue();
    assertThat(lock.isHeld()).isFalse();
  }
}
