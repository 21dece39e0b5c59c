package io.raftwood.it.transfer;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.transfer.FakeNode.Reply;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A stand-in for hustdb: a front end and three nodes on loopback, without repairs. {@link
 * FakeHustdbTest} holds it against a recording of the real one. Lock it to touch its nodes.
 */
final class FakeHustdb implements AutoCloseable {
  static final int FRONT = 3;
  static final String FRONT_LOGIN = "huststore:huststore";
  static final String NODE_LOGIN = "node:nodepw";
  private static final int[] BOUNDS = {0, 341, 682, 1024};

  final List<FakeNode> nodes;

  /** The nodes that close each connection. */
  final Set<Integer> down = ConcurrentHashMap.newKeySet();

  final AtomicLong seconds = new AtomicLong(1);

  /** Sees each request that arrives over the network, before it is served. */
  volatile Consumer<String> onRequest = _ -> {};

  private final List<ServerSocket> ports = new ArrayList<>();

  FakeHustdb(int files) throws IOException {
    nodes = Stream.generate(() -> new FakeNode(files, seconds::get)).limit(3).toList();
    for (int i = 0; i <= FRONT; i++) {
      int server = i;
      ServerSocket port = new ServerSocket(0, 64, InetAddress.getLoopbackAddress());
      ports.add(port);
      Thread.ofVirtual().start(() -> accept(port, server));
    }
  }

  String address(int server) {
    return "127.0.0.1:" + ports.get(server).getLocalPort();
  }

  private void accept(ServerSocket port, int server) {
    try {
      while (true) {
        Socket socket = port.accept();
        Thread.ofVirtual().start(() -> converse(socket, server));
      }
    } catch (IOException e) {
      // The port is closed.
    }
  }

  private void converse(Socket socket, int server) {
    try (socket) {
      var in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        Map<String, String> headers = new HashMap<>();
        for (String header = in.readLine(); !header.isEmpty(); header = in.readLine()) {
          headers.put(header.split(": ", 2)[0], header.split(": ", 2)[1]);
        }
        StringBuilder body = new StringBuilder();
        for (int left = Integer.parseInt(headers.getOrDefault("Content-Length", "0"));
            left > 0;
            left--) {
          body.append((char) in.read());
        }
        String uri = line.split(" ", 3)[1];
        onRequest.accept(uri);
        if (down.contains(server)) {
          return;
        }
        String login =
            PlainHttp.basic(server == FRONT ? FRONT_LOGIN : NODE_LOGIN).getFirst().value();
        Reply reply =
            login.equals(headers.get("Authorization"))
                ? serve(server, uri, body.toString())
                : Reply.of(401, "");
        StringBuilder head = new StringBuilder("HTTP/1.1 " + reply.status() + " X\r\n");
        reply.headers().forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
        head.append("Content-Length: " + reply.body().length() + "\r\n\r\n" + reply.body());
        socket.getOutputStream().write(head.toString().getBytes(StandardCharsets.ISO_8859_1));
      }
    } catch (IOException e) {
      // The client has left.
    }
  }

  /** Serves a request without the network. */
  synchronized Reply serve(int server, String uri, String body) {
    String[] parts = uri.split("[?&]", -1);
    Map<String, String> query = new HashMap<>();
    Stream.of(parts)
        .skip(1)
        .map(pair -> pair.split("=", 2))
        .forEach(pair -> query.put(pair[0], pair[1]));
    String call = parts[0].substring(parts[0].lastIndexOf('/') + 1);
    if (server != FRONT) {
      return nodes.get(server).serve(call, query, body);
    }
    return switch (call) {
      case "get_table" ->
          Reply.of(
              200, JSONObject.of("table", IntStream.range(0, 3).mapToObj(this::range).toList()));
      case "peer_count" -> Reply.of(200, 3);
      case "file_count" ->
          ask(Integer.parseInt(query.get("peer")), call, query, body).orElse(Reply.of(404, ""));
      default -> route(call, query, body);
    };
  }

  private JSONObject range(int i) {
    return JSONObject.of(
        "item",
        JSONObject.of(
            "key",
            List.of(BOUNDS[i], BOUNDS[i + 1]),
            "val",
            List.of(address(i), address((i + 1) % 3))));
  }

  private Optional<Reply> ask(int node, String call, Map<String, String> query, String body) {
    return down.contains(node)
        ? Optional.empty()
        : Optional.of(nodes.get(node).serve(call, query, body));
  }

  /** The first master of what is routed by {@code text}; the next node is the second. */
  static int masterOf(String text) {
    int bucket = text.split("\0", -1)[0].hashCode() & 1023;
    return bucket < BOUNDS[1] ? 0 : bucket < BOUNDS[2] ? 1 : 2;
  }

  private Reply route(String call, Map<String, String> query, String body) {
    char type = typeOf(call);
    int first = masterOf(type == 'Z' ? query.get("tb") : type == 'S' ? body : query.get("key"));
    String sent = type == 'Z' ? decoded(body) : body;
    Stream<Reply> replies =
        Stream.of(first, (first + 1) % 3).flatMap(node -> ask(node, call, query, sent).stream());
    if (!call.matches("put|hset|.add|h?del|.rem")) {
      return replies
          .filter(reply -> reply.status() == 200)
          .findFirst()
          .orElse(Reply.of(404, 0, ""));
    }
    List<Reply> all = replies.toList();
    if (all.isEmpty() || all.stream().anyMatch(reply -> reply.status() != 200)) {
      return Reply.of(404, 0, "");
    }
    long version =
        all.stream().mapToLong(reply -> (Long) reply.headers().get("Version")).max().orElseThrow();
    return new Reply(
        200,
        all.size() == 2 ? Map.of("Version", version) : Map.of("Version", version, "Sync", "node"),
        "");
  }

  static char typeOf(String call) {
    return "hsz".indexOf(call.charAt(0)) < 0 ? 'K' : Character.toUpperCase(call.charAt(0));
  }

  static String decoded(String text) {
    String whole = URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.ISO_8859_1);
    return whole.contains("?") ? whole.substring(0, whole.indexOf('?') + 1) : whole;
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket port : ports) {
      port.close();
    }
  }
}
