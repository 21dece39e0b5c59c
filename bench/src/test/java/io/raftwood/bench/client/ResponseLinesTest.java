package io.raftwood.bench.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResponseLinesTest {
  private final List<String> seen = new ArrayList<>();
  private final ResponseLines response =
      new ResponseLines(
          (bytes, length) -> seen.add(new String(bytes, 0, length, StandardCharsets.US_ASCII)));

  @Test
  void findsLinesAcrossChunksAndPackets() throws IOException {
    String text =
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
            + "3\r\none\r\n6;x=y\r\n\ntwo\nt\r\n4\r\nhree\r\n0\r\n\r\n";
    for (char one : text.toCharArray()) {
      assertThat(response.ended()).isFalse();
      take("" + one);
    }
    assertThat(seen).containsExactly("one", "two", "three");
    assertThat(response.ended()).isTrue();
  }

  @Test
  void knowsWhyItWasRefused() throws IOException {
    take("HTTP/1.1 410 Gone\r\nError: gone:too-old\r\n");
    assertThat(response.begun()).isFalse();
    take("Content-Length: 0\r\n\r\n");
    assertThat(response.ended()).isTrue();
    assertThat(response.status()).isEqualTo(410);
    assertThat(response.error()).isEqualTo("gone:too-old");
  }

  @Test
  void endsWithTheLengthThatWasAnnounced() throws IOException {
    take("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nab\ncd");
    assertThat(seen).containsExactly("ab", "cd");
    assertThat(response.ended()).isTrue();
  }

  @Test
  void refusesWhatIsNotHttp() {
    assertThatThrownBy(() -> take("SSH-2.0\r\n")).hasMessageContaining("SSH");
  }

  private void take(String text) throws IOException {
    response.take(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
  }
}
