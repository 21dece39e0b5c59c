package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequestHeader;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.ByteString;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.TestFaultSwitch;
import io.raftwood.raft.jraft.request.ElectionGuard;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader's heartbeats while a large value is on its way to the follower, or taken there. */
class HeartbeatsOvertakeTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final String GROUP = "data-0-0123456789abcdef";
  private static final String LEADER = "127.0.0.1:7401";
  private static final String FOLLOWER = "127.0.0.1:7402";
  private static final int LARGE = 32 << 20;

  private final List<Integer> ports = FreePorts.take(2);
  private final Endpoint peer = new Endpoint("127.0.0.1", ports.get(0));
  private final JRaftRuntime follower =
      new JRaftRuntime(new NodeAddress("127.0.0.1", ports.get(1)));
  private final ReplicationClient leader = new ReplicationClient();
  private final CountDownLatch arrived = new CountDownLatch(1);
  private final CountDownLatch goOn = new CountDownLatch(1);
  private Relay relay;

  @BeforeEach
  void start() throws Exception {
    follower.start();
    follower.appendThreads().start(ElectionGuard.key(GROUP, FOLLOWER));
    relay = new Relay(ports.get(0), ports.get(1));
    leader.init(new NodeOptions());
  }

  @AfterEach
  void stop() throws IOException {
    goOn.countDown();
    leader.shutdown();
    relay.close();
    follower.appendThreads().stop(ElectionGuard.key(GROUP, FOLLOWER));
    follower.close();
  }

  @Test
  void aHeartbeatDoesNotWaitForTheNetwork() throws Exception {
    PeerQuestions.connect(leader, peer, PATIENCE);
    Relay.Fault hold = Relay.holding(arrived, goOn);
    relay.there =
        (bytes, size) -> {
          if (size > 1000) {
            hold.touch(bytes, size);
          }
        };
    CompletableFuture<Object> large =
        ask(heartbeat().toBuilder().setData(ByteString.copyFrom(new byte[LARGE])).build());
    arrived.await();
    assertThat(ask(heartbeat()).join()).isNotNull();
    assertThat(large).isNotDone();
    goOn.countDown();
    assertThat(large.join()).isNotNull();
  }

  @Test
  void aHeartbeatDoesNotWaitForTheFollowersWork() throws Exception {
    PeerQuestions.connect(leader, peer, PATIENCE);
    workOnEntries();
    assertThat(ask(heartbeat()).join()).isNotNull();
  }

  /** So the test above would notice. */
  @Test
  void withOneThreadForBothItWaits() throws Exception {
    PeerQuestions.connect(leader, peer, PATIENCE);
    workOnEntries();
    TestFaultSwitch.with(
        TestFault.HEARTBEATS_QUEUED,
        () -> {
          CompletableFuture<Object> first = ask(heartbeat());
          CompletableFuture<Object> probe =
              ask(heartbeat().toBuilder().setGroupId("another").setData(ByteString.EMPTY).build());
          assertThat(probe.join()).as("sent later, on the same connection").isNotNull();
          assertThat(first).isNotDone();
          goOn.countDown();
          assertThat(first.join()).isNotNull();
        });
  }

  private void workOnEntries() {
    AppendEntriesRequestHeader header =
        AppendEntriesRequestHeader.newBuilder()
            .setGroupId(GROUP)
            .setPeerId(FOLLOWER)
            .setServerId(LEADER)
            .build();
    Relay.Fault hold = Relay.holding(arrived, goOn);
    follower
        .appendThreads()
        .select(header, Runnable::run)
        .execute(() -> hold.touch(new byte[0], 0));
  }

  private CompletableFuture<Object> ask(AppendEntriesRequest request) {
    return PeerQuestions.ask(leader, peer, request, PATIENCE);
  }

  private static AppendEntriesRequest heartbeat() {
    return AppendEntriesRequest.newBuilder()
        .setGroupId(GROUP)
        .setServerId(LEADER)
        .setPeerId(FOLLOWER)
        .setTerm(1)
        .setPrevLogTerm(1)
        .setPrevLogIndex(1)
        .setCommittedIndex(1)
        .build();
  }
}
