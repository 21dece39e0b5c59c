package io.raftwood.server.warmup;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;

/** A few connections that put, get and delete keys as clients do. For one thread. */
final class HttpClients {
  private static final int KEYS = 2_000;
  private static final int VALUE_BYTES_MAX = 300;
  private static final String HEAD =
      " HTTP/1.1\r\nHost: localhost\r\nUser-Agent: raftwood\r\nAccept: */*\r\n";
  private static final String HEAD_END = "\r\n\r\n";
  private static final String LENGTH = "Content-Length: ";

  private final List<Socket> sockets;
  private final SplittableRandom random = new SplittableRandom(1);
  private final byte[] buffer = new byte[4096];

  HttpClients(List<Socket> sockets) {
    this.sockets = sockets;
  }

  /**
   * Sends a request of one kind on each connection, and waits for the responses. With fewer of a
   * kind than in the round before, the node would wait for the rest so that they share an entry.
   *
   * @return the number of responses
   * @throws IOException when one was rejected, or got no response
   */
  int round() throws IOException {
    int choice = random.nextInt(20);
    for (Socket socket : sockets) {
      socket.getOutputStream().write(request(choice).getBytes(StandardCharsets.ISO_8859_1));
    }
    for (Socket socket : sockets) {
      takeResponse(socket);
    }
    return sockets.size();
  }

  private String request(int choice) {
    String key = "?key=scratch:" + random.nextInt(KEYS);
    if (choice < 12) {
      String value = "v".repeat(1 + random.nextInt(VALUE_BYTES_MAX));
      return "PUT /put" + key + HEAD + LENGTH + value.length() + HEAD_END + value;
    }
    String call = choice == 12 ? "/del" : "/get";
    String consistency = choice > 16 ? "&consistency=linearizable" : "";
    return "GET " + call + key + consistency + HEAD + "\r\n";
  }

  private void takeResponse(Socket socket) throws IOException {
    String response = "";
    while (!isComplete(response)) {
      int count = socket.getInputStream().read(buffer);
      if (count < 0) {
        throw new EOFException("a connection was closed");
      }
      response = response.concat(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
    }
    if (!response.startsWith("HTTP/1.1 200") && !response.startsWith("HTTP/1.1 404")) {
      throw new IOException("a request got " + response.lines().findFirst().orElseThrow());
    }
  }

  private static boolean isComplete(String response) {
    int end = response.indexOf(HEAD_END);
    int field = response.indexOf(LENGTH);
    if (end < 0 || field < 0) {
      return end >= 0;
    }
    int length =
        Integer.parseInt(response, field + LENGTH.length(), response.indexOf('\r', field), 10);
    return response.length() >= end + HEAD_END.length() + length;
  }
}
