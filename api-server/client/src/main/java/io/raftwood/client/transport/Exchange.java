package io.raftwood.client.transport;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A response whose head has arrived, and whose body is still to be read. Not thread-safe. */
public final class Exchange {
  private static final int BODY_MAX = 256 * 1024 * 1024;

  private final HttpURLConnection connection;
  private final Response head;

  Exchange(String endpoint, int status, HttpURLConnection connection) {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String name : connection.getHeaderFields().keySet()) {
      // The status line has no name.
      if (name != null) {
        headers.put(name, connection.getHeaderField(name));
      }
    }
    this.connection = connection;
    this.head = new Response(endpoint, status, headers, new byte[0]);
  }

  /** The response without its body. */
  public Response head() {
    return head;
  }

  /** Reads the whole body, which frees the connection for another request. */
  public Response complete() throws IOException {
    try (InputStream in =
        head.status() < HttpURLConnection.HTTP_BAD_REQUEST
            ? connection.getInputStream()
            : connection.getErrorStream()) {
      if (in == null) {
        return head;
      }
      byte[] bytes = in.readNBytes(BODY_MAX);
      if (in.read() >= 0) {
        throw new IOException("the response is longer than " + BODY_MAX + " bytes");
      }
      if (bytes.length < connection.getContentLengthLong()) {
        throw new IOException("the response broke off");
      }
      return new Response(head.endpoint(), head.status(), head.headers(), bytes);
    }
  }

  /**
   * Passes the body's lines to {@code lines} until it returns false, and closes the connection.
   *
   * @throws IOException also if the body ends before that
   */
  void stream(Predicate<String> lines) throws IOException {
    // At an ordinary end, the reader would return a line that has broken off as a whole one.
    InputStream end =
        new InputStream() {
          @Override
          public int read() throws IOException {
            throw new EOFException("the node closed the stream");
          }

          @Override
          public int read(byte[] bytes, int offset, int length) throws IOException {
            return read();
          }
        };
    try {
      InputStream body = new SequenceInputStream(connection.getInputStream(), end);
      BufferedReader reader =
          new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
      boolean wanted = true;
      while (wanted) {
        wanted = lines.test(reader.readLine());
      }
    } finally {
      abort();
    }
  }

  /** Closes the connection. */
  public void abort() {
    connection.disconnect();
  }
}
