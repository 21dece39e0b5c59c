package io.raftwood.server.redis.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisReply;
import io.raftwood.server.redis.Dialogue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RequestReaderTest {
  private static final RedisReply.Error OVER_BUDGET = RedisReply.Error.of("no room");

  private long taken;

  static List<Dialogue> dialogues() {
    return Dialogue.all();
  }

  @ParameterizedTest
  @MethodSource("dialogues")
  void itDoesNotMatterWhereTheBytesAreSplit(Dialogue dialogue) {
    String sent = dialogue.sent();
    List<String> whole = read(sent);
    for (int at = 1; at < sent.length(); at++) {
      assertThat(read(sent.substring(0, at), sent.substring(at)))
          .as("split at " + at)
          .isEqualTo(whole);
    }
  }

  /** What is read of {@code pieces}, and the error that ends it, if any. */
  private List<String> read(String... pieces) {
    RequestReader reader = new RequestReader((bytes, request) -> Optional.empty());
    List<String> read = new ArrayList<>();
    try {
      for (String piece : pieces) {
        ByteBuffer in = bytes(piece);
        for (Optional<Request> next = reader.next(in); next.isPresent(); next = reader.next(in)) {
          read.add(next.get().toString());
        }
      }
    } catch (ProtocolException e) {
      read.add(e.getMessage());
    }
    return read;
  }

  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  @Test
  void aRequestWithoutRoomIsSkipped() throws ProtocolException {
    RequestReader reader = new RequestReader((bytes, request) -> Optional.of(OVER_BUDGET));
    String large = "v".repeat(20_000);
    ByteBuffer in =
        bytes(RespClient.request("SET", "a", large, "x") + RespClient.request("GET", "a"));
    Request first = reader.next(in).orElseThrow();
    assertThat(first.refusal()).contains(OVER_BUDGET);
    assertThat(first.arguments()).isEmpty();
    assertThat(first.granted()).isZero();
    assertThat(reader.next(in).orElseThrow().arguments())
        .containsExactly(Bytes.utf8("GET"), Bytes.utf8("a"));
  }

  @Test
  void whatWasGrantedIsSaid() throws ProtocolException {
    RequestReader reader =
        new RequestReader((bytes, request) -> {
          taken += bytes;
          return taken < 30_000 ? Optional.empty() : Optional.of(OVER_BUDGET);
        });
    String large = "v".repeat(20_000);
    Request granted = reader.next(bytes(RespClient.request("SET", "a", large))).orElseThrow();
    assertThat(granted.granted()).isEqualTo(taken).isGreaterThan(20_000);
    assertThat(granted.arguments().get(2).length()).isEqualTo(20_000);
  }

  /** Whoever reads from a client stops when enough waits, so nothing may weigh nothing. */
  @Test
  void aLineTakesAsMuchMemoryAsTheSameRequestInItsUsualForm() throws ProtocolException {
    RequestReader reader = new RequestReader((bytes, request) -> Optional.of(OVER_BUDGET));
    ByteBuffer in = bytes("GET a\r\n" + RespClient.request("GET", "a") + "a ".repeat(1000) + "\n");
    Request line = reader.next(in).orElseThrow();
    assertThat(line.bytes()).isPositive().isEqualTo(reader.next(in).orElseThrow().bytes());
    assertThat(reader.next(in).orElseThrow().refusal()).contains(OVER_BUDGET);
  }

  @Test
  void linesHaveAnEnd() {
    RequestReader reader = new RequestReader((bytes, request) -> Optional.empty());
    assertThatThrownBy(() -> reader.next(bytes("a".repeat(RequestReader.LINE_BYTES_MAX + 1))))
        .hasMessage("Protocol error: too big inline request");
  }

  @Test
  void aLongLineNeedsMemory() {
    RequestReader reader = new RequestReader((bytes, request) -> Optional.of(OVER_BUDGET));
    assertThatThrownBy(() -> reader.next(bytes("a".repeat(20_000))))
        .hasMessage("Protocol error: too big inline request");
  }

  @Test
  void aRequestHasSoManyWordsAtMost() {
    RequestReader reader = new RequestReader((bytes, request) -> Optional.empty());
    assertThatThrownBy(() -> reader.next(bytes("*1048577\r\n")))
        .hasMessage("Protocol error: invalid multibulk length");
  }
}
