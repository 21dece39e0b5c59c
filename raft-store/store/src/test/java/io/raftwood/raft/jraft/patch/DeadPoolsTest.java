package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThatCode;

import com.alipay.remoting.exception.RemotingException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * A port that accepts connections and closes them at once, as a proxy does whose node is down. Bolt
 * alone stops dialing it after some hundred times.
 */
class DeadPoolsTest {
  private static final int CONNECTIONS = 1000;
  private static final int MILLIS = 60_000;

  private interface Attempt {
    void make(PeerClient client, String address) throws RemotingException, InterruptedException;
  }

  @Test
  void whoConnectsDialsAgain() throws IOException {
    dialsAgain((client, address) -> client.connect(address, MILLIS));
  }

  @Test
  void whoSendsWithoutAConnectionDialsAgain() throws IOException {
    dialsAgain((client, address) ->
        new LoopRemoting(client)
            .getConnectionAndInitInvokeContext(client.getAddressParser().parse(address), null));
  }

  private static void dialsAgain(Attempt attempt) throws IOException {
    ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    String address = "127.0.0.1:" + port.getLocalPort();
    PeerClient client = new PeerClient();
    client.startup();
    CompletableFuture<Void> dialer =
        CompletableFuture.runAsync(
            () -> {
              while (!port.isClosed()) {
                once(attempt, client, address);
              }
            },
            Thread.ofPlatform().daemon()::start);
    try (port) {
      assertThatCode(() -> hangUp(port)).as("waiting for a connection").doesNotThrowAnyException();
    } finally {
      dialer.join();
      client.shutdown();
    }
  }

  private static void hangUp(ServerSocket port) throws IOException {
    port.setSoTimeout(MILLIS);
    for (int i = 0; i < CONNECTIONS; i++) {
      port.accept().close();
    }
  }

  private static void once(Attempt attempt, PeerClient client, String address) {
    try {
      attempt.make(client, address);
    } catch (RemotingException expected) {
      // The port has hung up.
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
