package io.raftwood.server.client.port;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xnio.conduits.ReadReadyHandler;
import org.xnio.conduits.StreamSourceConduit;

class FairReadsConduitTest {
  private final ByteBuffer buffer = ByteBuffer.allocate(1024);
  private final List<ReadReadyHandler> selector = new ArrayList<>();
  private int available = 256;

  /** Two connections that grant each other turns must not keep their thread from the selector. */
  @Test
  void extraTurnsThatReadSomethingAreLimitedUntilTheSelectorHasRun() throws IOException {
    FairReadsConduit reads = new FairReadsConduit(socket());
    reads.setReadReadyHandler(fake(ReadReadyHandler.class, (proxy, method, arguments) -> null));
    for (int round = 0; round < 2; round++) {
      selector.get(0).readReady();
      assertThat(List.of(reads.read(buffer), reads.read(buffer))).containsExactly(256, 0);
      available = 0;
      assertThat(readInExtraTurns(reads)).isZero();
      available = 256;
      assertThat(readInExtraTurns(reads)).isEqualTo((16 << 10) - 256);
    }
  }

  private int readInExtraTurns(FairReadsConduit reads) throws IOException {
    int bytes = 0;
    for (int i = 0; i < 100; i++) {
      reads.grantExtraTurn();
      bytes += reads.read(buffer);
    }
    return bytes;
  }

  private StreamSourceConduit socket() {
    return fake(
        StreamSourceConduit.class,
        (proxy, method, arguments) -> {
          if (arguments[0] instanceof ReadReadyHandler handler) {
            selector.add(handler);
          }
          return available;
        });
  }

  private static <T> T fake(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }
}
