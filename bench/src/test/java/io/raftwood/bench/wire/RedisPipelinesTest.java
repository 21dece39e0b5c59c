package io.raftwood.bench.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Several calls of Redis as one request. */
class RedisPipelinesTest {
  private static final RequestShape THREE =
      new RequestShape(Optional.empty(), 10, 2, 1, 3, Optional.empty());

  @Test
  void onlyRedisIsToldToWaitAndOnlyOnce() {
    assertThat(commands(Dialect.REDIS, LoadOperation.PUT))
        .containsExactly("SET", "SET", "SET", "WAIT");
    assertThat(commands(Dialect.REDIS, LoadOperation.GET)).containsExactly("GET", "GET", "GET");
    assertThat(commands(Dialect.REDIS_NO_WAIT, LoadOperation.PUT))
        .containsExactly("SET", "SET", "SET");
  }

  @Test
  void theKeysDifferAndAreAmongThoseLoaded() {
    assertThat(lines(Dialect.REDIS, LoadOperation.GET).filter(line -> line.startsWith("bench:")))
        .containsExactly("bench:0000000009", "bench:0000000002", "bench:0000000005");
  }

  @Test
  void anAnswerEndsWithItsLastReplyAndFailsWithAny() throws IOException {
    String written = "+OK\r\n".repeat(3);
    String value = "$2\r\n\r\n\r\n";
    assertThat(statuses(Dialect.REDIS, written + ":1\r\n" + written + ":0\r\n" + written))
        .containsExactly(200, 500);
    assertThat(statuses(Dialect.REDIS_NO_WAIT, written + "$-1\r\n" + value.repeat(7)))
        .containsExactly(200, 500, 200);
  }

  @Test
  void loadsOfApplicationsHaveTheirKeysFilledIn() {
    assertThat(lines(Dialect.REDIS, LoadOperation.GET, shape(RedisLoad.HGETALL)))
        .containsExactly("*2", "$7", "HGETALL", "$15", "user:0000000009");
    assertThat(
            lines(
                Dialect.REDIS, LoadOperation.PUT, shape(RedisLoad.PAGE.preloading().orElseThrow())))
        .containsSubsequence("ZADD", "member:0000000009", "WAIT");
    assertThat(lines(Dialect.REDIS, LoadOperation.GET, shape(RedisLoad.MGET)))
        .filteredOn(line -> line.matches("bench:0{9}[0-9]"))
        .hasSize(100);
  }

  @Test
  void arraysAreReadWholeAndZeroFailsOnlyAWait() throws IOException {
    String job = ":0\r\n*2\r\n$1\r\nj\r\n$1\r\n7\r\n";
    ResponseFramer replies = Dialect.REDIS.responses(shape(RedisLoad.ZSET_QUEUE));
    assertThat(statuses(replies, job + ":1\r\n" + job + ":0\r\n:1\r\n*-1\r\n:1\r\n" + job))
        .containsExactly(200, 500, 500);
  }

  private static RequestShape shape(RedisLoad load) {
    return new RequestShape(Optional.empty(), 10, 2, 1, 1, Optional.of(load));
  }

  private static Stream<String> commands(Dialect dialect, LoadOperation operation) {
    return lines(dialect, operation).filter(line -> line.matches("[A-Z]{3,}"));
  }

  private static Stream<String> lines(Dialect dialect, LoadOperation operation) {
    return lines(dialect, operation, THREE);
  }

  private static Stream<String> lines(
      Dialect dialect, LoadOperation operation, RequestShape shape) {
    Requests requests = dialect.requests(new InetSocketAddress(0), shape);
    ByteBuffer bytes = ByteBuffer.allocate(requests.requestBytesMax(operation));
    requests.render(bytes, operation, 9, 0);
    return StandardCharsets.ISO_8859_1.decode(bytes.flip()).toString().lines();
  }

  /** The replies arrive byte by byte. */
  private static List<Integer> statuses(Dialect dialect, String replies) throws IOException {
    return statuses(dialect.responses(THREE), replies);
  }

  private static List<Integer> statuses(ResponseFramer responses, String replies)
      throws IOException {
    ByteBuffer input = ByteBuffer.allocate(100);
    List<Integer> statuses = new ArrayList<>();
    for (byte next : Ascii.bytes(replies)) {
      if (responses.scan(input.put(next).flip(), ByteBuffer.allocate(0))) {
        statuses.add(responses.status());
      }
      input.compact();
    }
    return statuses;
  }
}
