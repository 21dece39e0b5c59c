package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A network that changes what it carries: TCP's own checksum misses one such segment in 65536. */
class CheckedMessagesTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Bytes QUESTION = Bytes.utf8("?".repeat(1000));
  private static final Bytes REPLY = Bytes.utf8("!".repeat(1000));

  private final List<Integer> ports = FreePorts.take(3);
  private final JRaftRuntime asking = new JRaftRuntime(at(0));
  private final JRaftRuntime serving = new JRaftRuntime(at(1));
  private final BlockingQueue<Bytes> served = new LinkedBlockingQueue<>();

  @BeforeEach
  void start() {
    asking.start();
    serving.start();
    serving.serve(
        PeerMessageKind.HELLO,
        request -> {
          served.add(request);
          return CompletableFuture.completedFuture(REPLY);
        });
  }

  @AfterEach
  void stop() {
    asking.close();
    serving.close();
  }

  @Test
  void aQuestionThatTheNetworkChangedIsNotServed() throws IOException {
    try (Relay relay = relay()) {
      relay.there = Relay.altering('?');
      assertThat(call()).isCompletedExceptionally();
      assertThat(served).isEmpty();
    }
  }

  @Test
  void anAnswerThatTheNetworkChangedIsNotTaken() throws IOException {
    try (Relay relay = relay()) {
      relay.back = Relay.altering('!');
      assertThat(call()).isCompletedExceptionally();
      assertThat(served).containsExactly(QUESTION);
    }
  }

  @Test
  void whatTheNetworkLeavesAloneArrives() throws IOException {
    try (Relay relay = relay()) {
      assertThat(call()).isCompletedWithValue(REPLY);
    }
  }

  private Relay relay() throws IOException {
    return new Relay(ports.get(2), ports.get(1));
  }

  private NodeAddress at(int port) {
    return new NodeAddress("127.0.0.1", ports.get(port));
  }

  /** Asks through the relay, until there is an answer or a failure. */
  private CompletableFuture<Bytes> call() {
    CompletableFuture<Bytes> reply =
        asking.transport().call(at(2), PeerMessageKind.HELLO, QUESTION, PATIENCE);
    reply.handle((bytes, failure) -> true).join();
    return reply;
  }
}
