package io.raftwood.server.client.port;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TlsLayerTest {
  @Test
  void aRetryDoesNotWaitForTheHandshakesThatItsClientAbandoned() throws Exception {
    ExecutorService pool = TlsLayer.handshakePool();
    CompletableFuture<Void> busy = new CompletableFuture<>();
    List<Integer> served = new CopyOnWriteArrayList<>();
    pool.execute(busy::join);
    List.of(1, 2, 3).forEach(attempt -> pool.execute(() -> served.add(attempt)));

    busy.complete(null);
    pool.shutdown();

    assertThat(pool.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    assertThat(served).containsExactly(3, 2, 1);
  }
}
