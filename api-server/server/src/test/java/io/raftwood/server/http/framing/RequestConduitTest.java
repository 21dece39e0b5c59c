package io.raftwood.server.http.framing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What is sent is read back, however it is cut into segments; what is damaged is refused. */
class RequestConduitTest {
  private static final int ROUNDS = 1500;
  private static final int HEAD_MAX = 2000;
  private static final int READS_MAX = 10_000;
  private static final String DAMAGE = "\r\n\u0000 :;0/9aH%\u0080";

  private static final Pattern LENGTH = Pattern.compile("(?i)\r\nContent-Length:\\s*([0-9]+)");

  /** A request as it was sent, and as it was read. */
  private record Request(String target, String key, String body) {}

  @Test
  void requestsAreReadBackHoweverTheyAreCut() throws IOException {
    for (long seed = 0; seed < ROUNDS; seed++) {
      Random random = new Random(seed);
      List<Request> sent = new ArrayList<>();
      StringBuilder bytes = new StringBuilder();
      for (int i = random.nextInt(6); i >= 0; i--) {
        Request request = new Request(target(random), key(random), text(random, 60));
        sent.add(request);
        write(bytes, request, random);
      }
      assertThat(read(cut(bytes.toString(), random))).as("seed " + seed).isEqualTo(sent);
    }
  }

  @Test
  void damageIsReadAlikeHoweverItIsCut() throws IOException {
    for (long seed = 0; seed < ROUNDS; seed++) {
      Random random = new Random(seed);
      StringBuilder bytes = new StringBuilder();
      for (int i = 0; i < 3; i++) {
        write(bytes, new Request(target(random), key(random), text(random, 20)), random);
      }
      for (int i = random.nextInt(3); i >= 0; i--) {
        char damage = DAMAGE.charAt(random.nextInt(DAMAGE.length()));
        bytes.setCharAt(random.nextInt(bytes.length()), damage);
      }
      List<Request> whole = read(List.of(bytes.toString().getBytes(ISO_8859_1)));
      assertThat(read(cut(bytes.toString(), random))).as("seed " + seed).isEqualTo(whole);
    }
  }

  private static String target(Random random) {
    StringBuilder target = new StringBuilder("/");
    for (int i = random.nextInt(30); i > 0; i--) {
      target.append("ab%?&=/;+#\u00e9.".charAt(random.nextInt(12)));
    }
    return target.toString();
  }

  private static String key(Random random) {
    return "k" + "  \t ".substring(random.nextInt(4)) + random.nextInt(10);
  }

  private static String text(Random random, int most) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(most); i > 0; i--) {
      text.append("\r\n0 aG:".charAt(random.nextInt(7)));
    }
    return text.toString();
  }

  private static void write(StringBuilder bytes, Request request, Random random) {
    bytes.append("\r\n".repeat(random.nextInt(2)));
    bytes.append("PUT ").append(request.target()).append(" HTTP/1.1\r\n");
    bytes.append("Host: t\r\nX:").append("y".repeat(random.nextInt(90)));
    bytes.append("\r\nIdempotency-Key:").append(request.key()).append(" \r\n");
    if (random.nextBoolean()) {
      bytes.append("Content-Length: ").append(request.body().length()).append("\r\n\r\n");
      bytes.append(request.body());
      return;
    }
    bytes.append("Transfer-Encoding: chunked\r\n\r\n");
    int at = 0;
    while (at < request.body().length()) {
      int size = 1 + random.nextInt(request.body().length() - at);
      bytes.append(Integer.toHexString(size)).append(";x".repeat(random.nextInt(2)));
      bytes.append("\r\n").append(request.body(), at, at + size).append("\r\n");
      at += size;
    }
    bytes.append("0\r\n").append("A: b\r\n".repeat(random.nextInt(2))).append("\r\n");
  }

  private static List<byte[]> cut(String bytes, Random random) {
    List<byte[]> segments = new ArrayList<>();
    int longest = 1 + random.nextInt(200);
    int at = 0;
    while (at < bytes.length()) {
      int end = Math.min(bytes.length(), at + 1 + random.nextInt(longest));
      segments.add(bytes.substring(at, end).getBytes(ISO_8859_1));
      at = end;
    }
    return segments;
  }

  /** Reads as Undertow does: the head first, then the body as the head announces it. */
  private static List<Request> read(List<byte[]> segments) throws IOException {
    RequestConduit conduit =
        new RequestConduit(new SegmentSource(segments).conduit(), HEAD_MAX, 10);
    List<Request> requests = new ArrayList<>();
    StringBuilder read = new StringBuilder();
    while (fill(conduit, read, "\r\n\r\n")) {
      int headEnd = read.indexOf("\r\n\r\n") + 4;
      if (conduit.refusal().isPresent()) {
        requests.add(new Request("refused", conduit.refusal().get().getMessage(), ""));
        return requests;
      }
      String head = read.substring(0, headEnd);
      assertThat(head).contains(" / HTTP/1.").doesNotContain("Host: t");
      read.delete(0, headEnd);
      boolean chunks = head.toLowerCase(Locale.ROOT).contains("\r\ntransfer-encoding:");
      String body = chunks ? chunked(conduit, read) : fixed(conduit, read, head);
      if (body == null) {
        requests.add(new Request("damaged", "", ""));
        return requests;
      }
      requests.add(new Request(conduit.target(), conduit.idempotencyKey().orElse(""), body));
      assertThat(read).as("nothing of the next request").isEmpty();
      conduit.expectRequest(true);
    }
    return requests;
  }

  /** Reads until {@code end} is there; false if it never comes. */
  private static boolean fill(RequestConduit conduit, StringBuilder read, String end)
      throws IOException {
    while (read.indexOf(end) < 0) {
      if (!more(conduit, read) && read.indexOf(end) < 0) {
        return false;
      }
    }
    return true;
  }

  private static boolean more(RequestConduit conduit, StringBuilder read) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocateDirect(100);
    int count = conduit.read(buffer);
    for (int i = 0; i < READS_MAX && count == 0 && !conduit.isBodyDamaged(); i++) {
      count = conduit.read(buffer);
    }
    assertThat(count != 0 || conduit.isBodyDamaged()).as("bytes, damage or the end").isTrue();
    assertThat(count).isLessThanOrEqualTo(buffer.position());
    byte[] got = new byte[buffer.flip().remaining()];
    buffer.get(got);
    read.append(new String(got, ISO_8859_1));
    return count > 0;
  }

  private static String fixed(RequestConduit conduit, StringBuilder read, String head)
      throws IOException {
    Matcher announced = LENGTH.matcher(head);
    int length = announced.find() ? Integer.parseInt(announced.group(1)) : 0;
    while (read.length() < length) {
      if (!more(conduit, read)) {
        return null;
      }
    }
    String body = read.substring(0, length);
    read.delete(0, length);
    return body;
  }

  private static String chunked(RequestConduit conduit, StringBuilder read) throws IOException {
    StringBuilder body = new StringBuilder();
    while (fill(conduit, read, "\r\n")) {
      int lineEnd = read.indexOf("\r\n");
      int size = Integer.parseInt(read.substring(0, lineEnd).split("[; \t]", 2)[0], 16);
      read.delete(0, lineEnd + 2);
      if (size == 0) {
        return trailer(conduit, read) ? body.toString() : null;
      }
      while (read.length() < size + 2) {
        if (!more(conduit, read)) {
          return null;
        }
      }
      body.append(read, 0, size);
      read.delete(0, size + 2);
    }
    return null;
  }

  private static boolean trailer(RequestConduit conduit, StringBuilder read) throws IOException {
    while (fill(conduit, read, "\r\n")) {
      int lineEnd = read.indexOf("\r\n");
      read.delete(0, lineEnd + 2);
      if (lineEnd == 0) {
        return true;
      }
    }
    return false;
  }
}
