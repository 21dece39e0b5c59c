package io.raftwood.server.redis.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.memory.ByteBudget;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConnectionMemoryTest {
  @Test
  void longRequestsOfOthersLeaveRoomForShortOnes() throws IOException {
    try (TestServer http = new TestServer(TestServer.settings())) {
      InetSocketAddress address = new InetSocketAddress("127.0.0.1", 1);
      ConnectionUser user = http.shared().access().userOf(address, Optional::empty);
      ByteBudget budget = http.shared().budget();
      budget.acquire(http.shared().settings().limits().bytesInFlightMax());
      ConnectionMemory memory = new ConnectionMemory(budget, 1 << 20, user);
      assertThat(memory.take(100_000, 100_000)).isPresent();
      assertThat(memory.take(40_000, 40_000)).isEmpty();
      assertThat(memory.take(40_000, 80_000)).as("it grows long").isPresent();
    }
  }
}
