package io.raftwood.bench.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpResponsesTest {
  private static final ByteBuffer NO_REPLIES = ByteBuffer.allocate(0);
  private static final String RESPONSE =
      "HTTP/1.1 404 Not Found\r\nVersion: 0\r\ncontent-LENGTH: 12\r\n\r\nhello\r\n\r\nabc";

  /** As etcd's gateway sends what is longer than a few kilobytes. */
  private static final String CHUNKED =
      "HTTP/1.1 404 Not Found\r\nTransfer-Encoding: chunked\r\nTrailer: Grpc-Status\r\n\r\n"
          + "3\r\n0\r\n\r\n1A;x=y\r\nabcdefghijklmnopqrstuvwxyz\r\n0\r\nGrpc-Status: 0\r\n\r\n";

  @ParameterizedTest
  @ValueSource(strings = {RESPONSE, CHUNKED})
  void findsTheEndWhereverTheBytesAreCut(String response) throws IOException {
    byte[] bytes = response.getBytes(StandardCharsets.US_ASCII);
    for (int cut = 1; cut < bytes.length; cut++) {
      HttpResponses scanner = new HttpResponses();
      ByteBuffer input = ByteBuffer.allocate(256).put(bytes, 0, cut).flip();
      assertThat(scanner.scan(input, NO_REPLIES)).as("cut at %d", cut).isFalse();
      input.compact().put(bytes, cut, bytes.length - cut).flip();
      assertThat(scanner.scan(input, NO_REPLIES)).as("cut at %d", cut).isTrue();
      assertThat(scanner.status()).isEqualTo(404);
      assertThat(scanner.close()).isFalse();
      assertThat(input.hasRemaining()).isFalse();
    }
  }

  @Test
  void noticesThatTheServerCloses() throws IOException {
    HttpResponses scanner = new HttpResponses();
    assertThat(scanner.scan(bytes("HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n"), NO_REPLIES))
        .isTrue();
    assertThat(scanner.close()).isTrue();
  }

  @Test
  void refusesWhatItCannotFrame() {
    assertThatThrownBy(() -> new HttpResponses().scan(bytes("SSH-2.0-OpenSSH_9\r\n"), NO_REPLIES))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() ->
            new HttpResponses()
                .scan(bytes("HTTP/1.1 200 OK\r\nTransfer-Encoding: gzip\r\n\r\n"), NO_REPLIES))
        .isInstanceOf(IOException.class);
    String noSize = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nxyz\r\n";
    assertThatThrownBy(() -> new HttpResponses().scan(bytes(noSize), NO_REPLIES))
        .isInstanceOf(IOException.class);
  }

  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
  }
}
