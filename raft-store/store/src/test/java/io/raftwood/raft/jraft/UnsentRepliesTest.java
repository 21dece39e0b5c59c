package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.LargeResponder;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How long an answer to another node has its room. */
class UnsentRepliesTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final NodeAddress address = new NodeAddress("127.0.0.1", FreePorts.take(1).get(0));
  private final JRaftRuntime runtime = new JRaftRuntime(address);

  /** More than the system takes from a process for one that does not read. */
  private final LargeResponder service = new LargeResponder(32 << 20);

  @BeforeEach
  void start() {
    runtime.start();
    runtime.serve(PeerMessageKind.HELLO, service);
  }

  @AfterEach
  void stop() {
    runtime.close();
  }

  @Test
  void untilItHasLeft() {
    try (JRaftRuntime other =
        new JRaftRuntime(new NodeAddress("127.0.0.1", FreePorts.take(1).get(0)))) {
      other.start();
      Bytes reply =
          other.transport().call(address, PeerMessageKind.HELLO, Bytes.of(1), LIMIT).join();
      assertThat(reply.length()).isEqualTo(service.length());
      service.awaitAllHaveLeft();
    }
  }

  @Test
  void orUntilTheConnectionEnds() throws IOException {
    try (Socket socket = new Socket(address.host(), address.port())) {
      ask(new DataOutputStream(socket.getOutputStream()));
      assertThat(socket.getInputStream().read()).as("the answer begins").isPositive();
      assertThat(service.allHaveLeft()).isFalse();
    }
    service.awaitAllHaveLeft();
  }

  /** A request of Bolt's first protocol. */
  private static void ask(DataOutputStream out) throws IOException {
    byte[] name = PeerFrame.Request.class.getName().getBytes(StandardCharsets.UTF_8);
    byte[] content = {(byte) PeerMessageKind.HELLO.tag(), 1};
    out.writeByte(1); // protocol
    out.writeByte(1); // a request
    out.writeShort(1); // of the RPC kind
    out.writeByte(1);
    out.writeInt(77); // id
    out.writeByte(1); // codec
    out.writeInt((int) LIMIT.toMillis());
    out.writeShort(name.length);
    out.writeShort(0);
    out.writeInt(content.length);
    out.write(name);
    out.write(content);
    out.flush();
  }
}
