package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.TestFaultSwitch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each message by which replicas agree, from the client that they have to the port that they have,
 * over a network that alters one byte. No replica runs there, which the answers say, with the name
 * of the one that was asked.
 */
class EveryMessageCheckedTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final String NAME = "127.0.0.1:7401";

  /** Is in each request. */
  private static final String GROUP = "~".repeat(120);

  private final List<Integer> ports = FreePorts.take(2);
  private final Endpoint peer = new Endpoint("127.0.0.1", ports.get(0));
  private final JRaftRuntime serving = new JRaftRuntime(new NodeAddress("127.0.0.1", ports.get(1)));
  private final ReplicationClient client = new ReplicationClient();
  private Relay relay;

  static List<Message> messages() {
    AppendEntriesRequest heartbeat =
        AppendEntriesRequest.newBuilder()
            .setGroupId(GROUP)
            .setServerId(NAME)
            .setPeerId(NAME)
            .setTerm(1)
            .setPrevLogTerm(1)
            .setPrevLogIndex(1)
            .setCommittedIndex(1)
            .build();
    RequestVoteRequest vote =
        RequestVoteRequest.newBuilder()
            .setGroupId(GROUP)
            .setServerId(NAME)
            .setPeerId(NAME)
            .setTerm(1)
            .setLastLogIndex(1)
            .setLastLogTerm(1)
            .setPreVote(false)
            .build();
    return List.of(
        heartbeat,
        heartbeat.toBuilder().setData(ByteString.copyFromUtf8("entries")).build(),
        vote,
        vote.toBuilder().setPreVote(true).build(),
        ReadIndexRequest.newBuilder()
            .setGroupId(GROUP)
            .setServerId(NAME)
            .setPeerId(NAME)
            .addEntries(ByteString.EMPTY)
            .build(),
        TimeoutNowRequest.newBuilder()
            .setGroupId(GROUP)
            .setServerId(NAME)
            .setPeerId(NAME)
            .setTerm(1)
            .build(),
        InstallSnapshotRequest.newBuilder()
            .setGroupId(GROUP)
            .setServerId(NAME)
            .setPeerId(NAME)
            .setTerm(1)
            .setMeta(SnapshotMeta.newBuilder().setLastIncludedIndex(1).setLastIncludedTerm(1))
            .setUri("remote://" + NAME + "/1")
            .build(),
        GetFileRequest.newBuilder()
            .setReaderId(1)
            .setFilename(GROUP)
            .setCount(1)
            .setOffset(0)
            .setReadPartly(true)
            .build());
  }

  @BeforeEach
  void start() throws IOException {
    serving.start();
    relay = new Relay(ports.get(0), ports.get(1));
    client.init(new NodeOptions());
    client.stands(vote -> true);
  }

  @AfterEach
  void stop() throws IOException {
    client.shutdown();
    relay.close();
    serving.close();
  }

  @ParameterizedTest
  @MethodSource("messages")
  void aRequestThatWasAlteredIsNotReplied(Message request) throws Exception {
    connect();
    relay.there = Relay.altering('~');
    assertThat(ask(request)).isCompletedExceptionally();
  }

  @ParameterizedTest
  @MethodSource("messages")
  void anReplyThatWasAlteredIsNotTaken(Message request) throws Exception {
    connect();
    relay.back = Relay.alteringEnd();
    assertThat(ask(request)).isCompletedExceptionally();
  }

  @ParameterizedTest
  @MethodSource("messages")
  void whatWasNotAlteredIsReplied(Message request) throws Exception {
    connect();
    assertThat(ask(request)).isCompleted();
  }

  /** So the tests above would notice. */
  @Test
  void withoutChecksumsAnAlteredMessageIsTaken() throws Exception {
    connect();
    relay.there = Relay.altering('~');
    TestFaultSwitch.with(
        TestFault.MESSAGES_UNCHECKED, () -> assertThat(ask(messages().get(0))).isCompleted());
  }

  private void connect() throws Exception {
    PeerQuestions.connect(client, peer, PATIENCE);
  }

  private CompletableFuture<Object> ask(Message request) {
    CompletableFuture<Object> reply = PeerQuestions.ask(client, peer, request, PATIENCE);
    reply.handle((result, failure) -> true).join();
    return reply;
  }
}
