package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.remoting.exception.RemotingException;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.google.protobuf.Message;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.tls.PeerNames;
import io.raftwood.peer.tls.PeerTls;
import io.raftwood.peer.tls.TlsMigrationStage;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.tls.TlsIdentity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A node that sends a message in the name of another one. */
class SendersTest {
  private static final int MILLIS = 60_000;
  private static final String SELF = "127.0.0.1:1";
  private static final String ANOTHER = "127.0.0.1:2";

  private final NodeAddress port = new NodeAddress("127.0.0.1", FreePorts.take(1).get(0));
  private final Map<String, NodeAddress> map =
      Map.of("n1", NodeAddress.parse(SELF), "n2", port, "n3", NodeAddress.parse(ANOTHER));

  @Test
  void isHungUpOn() throws Exception {
    try (JRaftRuntime runtime = new JRaftRuntime(port, Optional.of(tls("n2")))) {
      runtime.start();
      for (Function<String, Message> message : messages()) {
        PeerClient client = new PeerClient();
        client.secure(tls("n1"));
        client.startup();
        try {
          check(client, message);
        } finally {
          client.shutdown();
        }
      }
    }
  }

  private void check(PeerClient client, Function<String, Message> message) throws Exception {
    assertThat(client.invokeSync(port.toString(), message.apply(SELF), MILLIS))
        .as("no such group, says a port that has read the message")
        .isInstanceOf(ErrorResponse.class);
    assertThatThrownBy(() -> client.invokeSync(port.toString(), message.apply(ANOTHER), MILLIS))
        .isInstanceOf(RemotingException.class);
  }

  private static List<Function<String, Message>> messages() {
    return List.of(
        sender ->
            AppendEntriesRequest.newBuilder()
                .setGroupId("g")
                .setServerId(sender)
                .setPeerId("127.0.0.1:9")
                .setTerm(1)
                .setPrevLogTerm(0)
                .setPrevLogIndex(0)
                .setCommittedIndex(0)
                .build(),
        sender ->
            RequestVoteRequest.newBuilder()
                .setGroupId("g")
                .setServerId(sender)
                .setPeerId("127.0.0.1:9")
                .setTerm(1)
                .setLastLogTerm(0)
                .setLastLogIndex(0)
                .setPreVote(true)
                .build(),
        sender ->
            ReadIndexRequest.newBuilder()
                .setGroupId("g")
                .setServerId(sender)
                .setPeerId("127.0.0.1:9")
                .build(),
        sender ->
            TimeoutNowRequest.newBuilder()
                .setGroupId("g")
                .setServerId(sender)
                .setPeerId("127.0.0.1:9")
                .setTerm(1)
                .build(),
        sender ->
            InstallSnapshotRequest.newBuilder()
                .setGroupId("g")
                .setServerId(sender)
                .setPeerId("127.0.0.1:9")
                .setTerm(1)
                .setMeta(SnapshotMeta.newBuilder().setLastIncludedIndex(1).setLastIncludedTerm(1))
                .setUri("remote://127.0.0.1:9/1")
                .build());
  }

  private PeerTls tls(String name) {
    return new PeerTls(
        TlsMigrationStage.REQUIRE,
        TlsIdentity.load(TestCertificates.node(name)),
        name,
        new PeerNames() {
          @Override
          public long certificatesFrom(String node) {
            return 0;
          }

          @Override
          public Optional<NodeAddress> address(String node) {
            return Optional.ofNullable(map.get(node));
          }

          @Override
          public Optional<String> name(NodeAddress address) {
            return map.entrySet().stream()
                .filter(node -> node.getValue().equals(address))
                .map(Map.Entry::getKey)
                .findFirst();
          }

          @Override
          public long epoch() {
            return 1;
          }
        });
  }
}
