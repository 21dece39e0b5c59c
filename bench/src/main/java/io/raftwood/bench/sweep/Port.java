package io.raftwood.bench.sweep;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bench.wire.Dialect;
import io.raftwood.bench.wire.RequestShape;
import io.raftwood.bench.wire.ResponseFramer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Where a server takes one protocol, and how the text of an operation is sent there.
 *
 * @param http whether it is HTTP, or else Redis' protocol
 * @param login {@code USER:PASSWORD}, for HTTP
 */
public record Port(boolean http, Address address, int database, Optional<String> login) {
  /** An address that moves with the leader. */
  @FunctionalInterface
  public interface Address {
    /** Where it is now. */
    InetSocketAddress get() throws IOException;
  }

  /** A port for HTTP that needs no login. */
  public static Port ofHttp(Address address, int database) {
    return new Port(true, address, database, Optional.empty());
  }

  /** A port for Redis' protocol. */
  public static Port ofRedis(Address address, int database) {
    return new Port(false, address, database, Optional.empty());
  }

  /** Whether {@code form} is in its protocol. */
  boolean takes(String form) {
    return form.startsWith("/") == http;
  }

  ResponseFramer responses() {
    return (http ? Dialect.HUSTDB : Dialect.REDIS_NO_WAIT)
        .responses(new RequestShape(Optional.empty(), 1, 1, 1));
  }

  /** The request that a connection begins with. */
  Optional<String> greeting() {
    return http || database == 0
        ? Optional.empty()
        : Optional.of(RespClient.request("SELECT", Integer.toString(database)));
  }

  /** The requests of an operation, as they are sent. */
  List<String> encode(String operation) {
    return split(operation).stream()
        .map(words -> http ? request(words) : RespClient.request(words.toArray(String[]::new)))
        .toList();
  }

  /** The words of each request of an operation. */
  public static List<List<String>> split(String operation) {
    List<List<String>> requests = new ArrayList<>();
    requests.add(new ArrayList<>());
    int at = 0;
    while (at < operation.length()) {
      boolean quoted = operation.charAt(at) == '\'';
      int from = quoted ? at + 1 : at;
      int end = operation.indexOf(quoted ? '\'' : ' ', from);
      String word = operation.substring(from, end < 0 ? operation.length() : end);
      if (word.equals(";")) {
        requests.add(new ArrayList<>());
      } else if (quoted || !word.isEmpty()) {
        requests.getLast().add(word);
      }
      at = from + word.length() + 1;
    }
    requests.removeIf(List::isEmpty);
    return requests;
  }

  private String request(List<String> words) {
    String target = words.getFirst();
    StringBuilder request = new StringBuilder(words.size() > 1 ? "POST " : "GET ");
    if (database != 0 && !target.startsWith("/db/") && !target.equals("/metrics")) {
      request.append("/db/").append(database);
    }
    request.append(target).append(" HTTP/1.1\r\nHost: localhost\r\n");
    login.ifPresent(given ->
        request
            .append("Authorization: Basic ")
            .append(Base64.getEncoder().encodeToString(given.getBytes(StandardCharsets.UTF_8)))
            .append("\r\n"));
    if (words.size() == 1) {
      return request.append("\r\n").toString();
    }
    words.subList(1, words.size() - 1).forEach(header -> request.append(header).append("\r\n"));
    return request
        .append("Content-Type: application/x-www-form-urlencoded\r\nContent-Length: ")
        .append(words.getLast().length())
        .append("\r\n\r\n")
        .append(words.getLast())
        .toString();
  }
}
