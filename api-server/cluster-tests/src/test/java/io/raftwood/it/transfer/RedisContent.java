package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.RespCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All that a server holds for clients of Redis, in a form that can be compared. */
final class RedisContent {
  private RedisContent() {}

  /** By name: type, expiry, and the value or the elements. */
  static Map<RedisReply, List<Object>> of(int port) throws IOException {
    return of(port, 0);
  }

  /** The content of {@code database}. */
  static Map<RedisReply, List<Object>> of(int port, int database) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      RespCodec server = new RespCodec(socket.getInputStream(), socket.getOutputStream());
      assertThat(server.call(List.of(List.of(Bytes.utf8("SELECT"), Bytes.utf8("" + database)))))
          .containsExactly(RedisReply.OK);
      List<RedisReply> names =
          parts(server.call(List.of(List.of(Bytes.utf8("KEYS"), Bytes.utf8("*")))).get(0));
      List<RedisReply> types =
          server.call(names.stream().map(name -> call("TYPE ?", name)).toList());
      List<RedisReply> ends =
          server.call(names.stream().map(name -> call("PEXPIRETIME ?", name)).toList());
      List<RedisReply> values =
          server.call(
              IntStream.range(0, names.size())
                  .mapToObj(i -> call(reading(types.get(i)), names.get(i)))
                  .toList());
      Map<RedisReply, List<Object>> content = new HashMap<>();
      for (int i = 0; i < names.size(); i++) {
        content.put(
            names.get(i),
            List.of(types.get(i), ends.get(i), unordered(types.get(i), values.get(i))));
      }
      return content;
    }
  }

  private static String reading(RedisReply type) {
    return switch (((RedisReply.Status) type).text()) {
      case "hash" -> "HGETALL ?";
      case "set" -> "SMEMBERS ?";
      case "zset" -> "ZRANGE ? 0 -1 WITHSCORES";
      case "list" -> "LRANGE ? 0 -1";
      case "stream" -> "XREVRANGE ? + -";
      default -> "GET ?";
    };
  }

  private static Object unordered(RedisReply type, RedisReply value) {
    return switch (((RedisReply.Status) type).text()) {
      case "hash" ->
          IntStream.range(0, parts(value).size() / 2)
              .mapToObj(i -> parts(value).subList(2 * i, 2 * i + 2))
              .collect(Collectors.toSet());
      case "set" -> new HashSet<>(parts(value));
      default -> value;
    };
  }

  private static List<Bytes> call(String words, RedisReply name) {
    return Stream.of(words.split(" "))
        .map(argument ->
            argument.equals("?") ? ((RedisReply.Bulk) name).value() : Bytes.utf8(argument))
        .toList();
  }

  private static List<RedisReply> parts(RedisReply reply) {
    return ((RedisReply.Array) reply).replies();
  }

  /** The last reply; none is an error. */
  static String send(int port, String calls, int count) throws IOException {
    try (RespClient client = new RespClient(port)) {
      client.send(calls);
      String reply = "";
      for (int i = 0; i < count; i++) {
        reply = client.reply().strip();
        assertThat(reply).doesNotStartWith("-");
      }
      return reply;
    }
  }
}
