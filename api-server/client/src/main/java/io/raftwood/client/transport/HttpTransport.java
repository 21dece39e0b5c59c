package io.raftwood.client.transport;

import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;

/**
 * The transport over {@link HttpURLConnection}: the JDK's newer client takes half a second and more
 * to set up, many times what a command needs. A response that is not a node's counts as none.
 *
 * @param client begins the ID of each request, which the nodes' logs show
 * @param headers of every request
 */
public record HttpTransport(String client, Map<String, String> headers, Tls tls)
    implements Transport {
  private static final int CONNECT_MILLIS = 2000;

  /** The value of the header {@code Authorization} for basic authentication. */
  public static String authorization(String name, String password) {
    byte[] pair = (name + ":" + password).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(pair);
  }

  @Override
  public Exchange open(String endpoint, Request request, Duration limit) throws IOException {
    if (!NodeUrl.isEncrypted(endpoint)) {
      return begin(endpoint, request, limit);
    }
    try {
      return begin(endpoint, request, limit);
    } catch (NotSentException e) {
      IOException cause = (IOException) e.getCause();
      throw new NotSentException(TlsFailure.explained(endpoint, tls, cause));
    } catch (IOException e) {
      // In TLS 1.3 the node checks a client certificate after the client's handshake has ended.
      IOException why = TlsFailure.explained(endpoint, tls, e);
      throw why instanceof ConnectException ? new NotSentException(why) : why;
    }
  }

  private Exchange begin(String endpoint, Request request, Duration limit) throws IOException {
    String id = RequestEcho.newId(client);
    HttpURLConnection connection = connect(endpoint, request, id, limit);
    if (request.hasBody()) {
      try (OutputStream out = connection.getOutputStream()) {
        out.write(request.body());
      }
    }
    int status = connection.getResponseCode();
    if (status < 0) {
      throw new IOException("the response is not HTTP");
    }
    if (TlsFailure.WANTED.equals(connection.getHeaderField("Error"))) {
      connection.disconnect();
      throw new NotSentException(TlsFailure.wanted(endpoint, tls));
    }
    if (!RequestEcho.isFromNode(connection, status, id, request.path())) {
      connection.disconnect();
      throw new ForeignResponseException(status);
    }
    return new Exchange(endpoint, status, connection);
  }

  private HttpURLConnection connect(String endpoint, Request request, String id, Duration limit)
      throws IOException {
    var url = URI.create(NodeUrl.of(endpoint, request.uri())).toURL();
    HttpURLConnection connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
    if (NodeUrl.isEncrypted(endpoint)) {
      TlsConnector.encrypt(connection, tls);
    }
    connection.setConnectTimeout(CONNECT_MILLIS);
    connection.setReadTimeout(Math.toIntExact(limit.toMillis()));
    connection.setInstanceFollowRedirects(false);
    connection.setUseCaches(false);
    connection.setRequestMethod(request.method());
    connection.setRequestProperty(RequestEcho.HEADER, id);
    headers.forEach(connection::setRequestProperty);
    request.headers().forEach(connection::setRequestProperty);
    if (request.hasBody()) {
      connection.setDoOutput(true);
      // Also keeps the JDK from retrying the request on its own.
      connection.setFixedLengthStreamingMode(request.body().length);
    }
    try {
      connection.connect();
    } catch (IOException e) {
      throw new NotSentException(e);
    }
    return connection;
  }

  /** Without the headers, which have the password. */
  @Override
  public String toString() {
    return client;
  }
}
