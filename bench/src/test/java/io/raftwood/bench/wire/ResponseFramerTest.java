package io.raftwood.bench.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Answers of other servers, as they were seen from them, wherever the bytes are cut. */
class ResponseFramerTest {
  @Test
  void aSetOfRedisEndsWithTheNumberOfReplicas() throws IOException {
    assertStatuses(
        Dialect.REDIS, latin("+OK\r\n:1\r\n+OK\r\n:0\r\n$3\r\nabc\r\n$-1\r\n"), 200, 500, 200, 500);
    assertThatThrownBy(() -> statuses(Dialect.REDIS, latin("-READONLY You can't\r\n"), 0, ""))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("READONLY");
  }

  @Test
  void zooKeepersSessionAndSyncEndNothing() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt(37);
    out.write(new byte[37]);
    frame(out, ZooKeeperRequests.SYNC, 0, 21);
    frame(out, 2, 0, 80);
    frame(out, 2, -101, 0);
    frame(out, 2, -110, 0);
    assertStatuses(Dialect.ZOOKEEPER, bytes.toByteArray(), 200, 500, 200);
  }

  private static void frame(DataOutputStream out, int number, int error, int more)
      throws IOException {
    out.writeInt(16 + more);
    out.writeInt(number);
    out.writeLong(5);
    out.writeInt(error);
    out.write(new byte[more]);
  }

  @Test
  void natsSaysInTheFirstHeaderOrInJsonThatSomethingFailed() throws IOException {
    String info = "INFO {\"server_id\":\"x\"}\r\nPING\r\n";
    byte[] all =
        latin(
            info
                + message("MSG", "", "{\"stream\":\"KV_bench\",\"seq\":1}")
                + message("MSG", "", "{\"error\":{\"code\":503}}")
                + message("HMSG", "12 ", "NATS/1.0\r\n\r\nabc")
                + message("HMSG", "32 ", "NATS/1.0 404 Message Not Found\r\n\r\n"));
    assertThat(statuses(Dialect.NATS, all, all.length, "PONG\r\n"))
        .containsExactly(200, 500, 200, 500);
    assertStatuses(Dialect.NATS, all, 200, 500, 200, 500);
  }

  private static String message(String word, String headerLength, String body) {
    return word + " _INBOX.a 1 " + headerLength + body.length() + "\r\n" + body + "\r\n";
  }

  @Test
  void aCallOfGrpcThatFailsHasNoMessage() throws IOException {
    String settings = "000000040000000000";
    String ping = "0000080600000000000102030405060708";
    String headers = "000001010400000001" + "88";
    String message = "000007000000000001" + "00000000020a00";
    String trailers = "000001010500000001" + "88";
    byte[] all = HexFormat.of().parseHex(settings + headers + message + ping + trailers + trailers);
    String replies =
        latin(HexFormat.of().parseHex("000000040100000000" + "0000080601000000000102030405060708"));
    assertThat(statuses(Dialect.ETCD_GRPC, all, all.length, replies)).containsExactly(200, 500);
    assertStatuses(Dialect.ETCD_GRPC, all, 200, 500);
  }

  private static void assertStatuses(Dialect dialect, byte[] all, Integer... expected)
      throws IOException {
    for (int cut = 0; cut <= all.length; cut++) {
      assertThat(statuses(dialect, all, cut, null)).as("cut at %d", cut).containsExactly(expected);
    }
  }

  /** Reads up to {@code cut} first; {@code replies}: what must be told the server, if known. */
  private static List<Integer> statuses(Dialect dialect, byte[] all, int cut, String replies)
      throws IOException {
    ResponseFramer responses = dialect.responses(new RequestShape(Optional.empty(), 1, 1, 1));
    responses.reset();
    ByteBuffer output = ByteBuffer.allocate(1000);
    ByteBuffer input = ByteBuffer.allocate(1000).put(all, 0, cut).flip();
    List<Integer> statuses = new ArrayList<>();
    while (responses.scan(input, output)) {
      statuses.add(responses.status());
    }
    input.compact().put(all, cut, all.length - cut).flip();
    while (responses.scan(input, output)) {
      statuses.add(responses.status());
    }
    assertThat(input.hasRemaining()).isFalse();
    if (replies != null) {
      byte[] said = new byte[output.position()];
      output.flip().get(said);
      assertThat(latin(said)).isEqualTo(replies);
    }
    return statuses;
  }

  private static byte[] latin(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static String latin(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
