package io.raftwood.cli.client;

import io.raftwood.bytes.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * A single HTTP request to one node. It uses {@link HttpURLConnection}: the JDK's newer client
 * takes half a second and more to set up, many times what a command needs.
 *
 * @param path with the query
 * @param headers by their names
 * @param body may be empty bytes; absent for a {@code GET} only
 */
public record HttpExchange(
    String method, String path, Map<String, String> headers, Optional<Bytes> body) {
  private static final int CONNECT_MILLIS = 2000;
  private static final int BODY_MAX = 256 * 1024 * 1024;

  /** A complete response, whatever its status. */
  public static final class Response {
    private final HttpURLConnection connection;
    private final int status;
    private final Bytes body;

    /** Reads the rest of the response that {@link HttpExchange#begun} has started. */
    Response(HttpURLConnection connection) throws IOException {
      this.connection = connection;
      this.status = connection.getResponseCode();
      this.body = read(connection, status);
    }

    public int status() {
      return status;
    }

    public Bytes body() {
      return body;
    }

    /** The header called {@code name}; empty if there is none. */
    public String header(String name) {
      String value = connection.getHeaderField(name);
      return value == null ? "" : value;
    }
  }

  /**
   * Sends the request and waits for the complete response.
   *
   * @param endpoint a {@link NodeUrl}
   * @param limit the read timeout
   * @throws NotSentException if the request did not reach the node
   * @throws IOException if the response is missing or incomplete: the outcome is unknown
   */
  public Response send(String endpoint, Encryption encryption, Duration limit) throws IOException {
    return new Response(begun(endpoint, encryption, limit));
  }

  /**
   * Sends the request and waits for the response headers; the body can then be streamed.
   *
   * @param limit the read timeout, also for the body
   * @throws IOException as {@link #send}
   */
  HttpURLConnection begun(String endpoint, Encryption encryption, Duration limit)
      throws IOException {
    if (!NodeUrl.isEncrypted(endpoint)) {
      return beginOnce(endpoint, encryption, limit);
    }
    try {
      return beginOnce(endpoint, encryption, limit);
    } catch (NotSentException e) {
      IOException cause = (IOException) e.getCause();
      throw new NotSentException(TlsFailure.explained(endpoint, encryption, cause));
    } catch (IOException e) {
      // In TLS 1.3 the node checks a client certificate after the client's handshake has ended.
      IOException why = TlsFailure.explained(endpoint, encryption, e);
      throw why instanceof ConnectException ? new NotSentException(why) : why;
    }
  }

  /** A human-readable reason for {@code failure}. */
  public static String reason(IOException failure) {
    if (failure instanceof NotSentException) {
      return reason((IOException) failure.getCause());
    }
    if (failure instanceof UnknownHostException) {
      return "unknown host";
    }
    return failure instanceof SocketTimeoutException || failure.getMessage() == null
        ? "no response"
        : failure.getMessage();
  }

  private HttpURLConnection beginOnce(String endpoint, Encryption encryption, Duration limit)
      throws IOException {
    HttpURLConnection connection = connect(endpoint, encryption, limit);
    if (body.isPresent()) {
      try (OutputStream out = connection.getOutputStream()) {
        out.write(body.get().unsafeArray());
      }
    }
    if (connection.getResponseCode() < 0) {
      throw new IOException("the response is not HTTP");
    }
    if (TlsFailure.WANTED.equals(connection.getHeaderField("Error"))) {
      throw new NotSentException(TlsFailure.wanted(endpoint));
    }
    return connection;
  }

  private HttpURLConnection connect(String endpoint, Encryption encryption, Duration limit)
      throws IOException {
    var url = URI.create(NodeUrl.of(endpoint, path)).toURL();
    HttpURLConnection connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
    if (NodeUrl.isEncrypted(endpoint)) {
      TlsConnector.encrypt(connection, encryption);
    }
    connection.setConnectTimeout(CONNECT_MILLIS);
    connection.setReadTimeout(Math.toIntExact(limit.toMillis()));
    connection.setInstanceFollowRedirects(false);
    connection.setUseCaches(false);
    connection.setRequestMethod(method);
    headers.forEach(connection::setRequestProperty);
    if (body.isPresent()) {
      connection.setDoOutput(true);
      // Also keeps the JDK from retrying the request on its own.
      connection.setFixedLengthStreamingMode(body.get().length());
    }
    try {
      connection.connect();
    } catch (IOException e) {
      throw new NotSentException(e);
    }
    return connection;
  }

  private static Bytes read(HttpURLConnection connection, int status) throws IOException {
    try (InputStream in =
        status < HttpURLConnection.HTTP_BAD_REQUEST
            ? connection.getInputStream()
            : connection.getErrorStream()) {
      if (in == null) {
        return Bytes.EMPTY;
      }
      byte[] bytes = in.readNBytes(BODY_MAX);
      if (in.read() >= 0) {
        throw new IOException("the response is longer than " + BODY_MAX + " bytes");
      }
      return Bytes.wrap(bytes);
    }
  }
}
