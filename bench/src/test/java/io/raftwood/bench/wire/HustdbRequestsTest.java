package io.raftwood.bench.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HustdbRequestsTest {
  @ParameterizedTest
  @EnumSource
  void aDatabaseChangesOnlyThePath(LoadOperation operation) {
    assertThat(rendered(operation, 3))
        .isEqualTo(rendered(operation, 0).replaceFirst("/", "/db/3/"));
  }

  private static String rendered(LoadOperation operation, int database) {
    HustdbRequests requests =
        new HustdbRequests(
            InetSocketAddress.createUnresolved("node", 8082),
            new RequestShape(Optional.empty(), 10, 10, 1, 1, Optional.empty(), database));
    ByteBuffer bytes = ByteBuffer.allocate(requests.requestBytesMax(operation));
    requests.render(bytes, operation, 7, 1);
    return new String(bytes.array(), 0, bytes.position(), StandardCharsets.ISO_8859_1);
  }
}
