package io.raftwood.cli.client;

import io.raftwood.bytes.Bytes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Sends requests to given nodes, without retries. It uses {@link HttpURLConnection}: the JDK's
 * newer client takes half a second and more to set up, many times what a command needs. A request
 * to a cluster that fails the {@link LevelCheck} throws {@link
 * io.raftwood.cli.command.CommandFailedException}. A response that is not a node's counts as none.
 * Thread-safe.
 */
public final class NodeClient {
  private static final int CONNECT_MILLIS = 2000;
  private static final int BODY_MAX = 256 * 1024 * 1024;

  private final Identity identity;
  private final LevelCheck check;

  public NodeClient(Identity identity) {
    this(identity, new LevelCheck());
  }

  /** A client for health probes: without credentials, for any feature level. */
  public NodeClient() {
    this(new Identity(Optional.empty(), Encryption.none()), LevelCheck.none());
  }

  private NodeClient(Identity identity, LevelCheck check) {
    this.identity = identity;
    this.check = check;
  }

  /** A client like this one that refuses no cluster for its feature level. */
  public NodeClient ofAnyLevel() {
    return new NodeClient(identity, LevelCheck.none());
  }

  public Identity identity() {
    return identity;
  }

  /** Whether requests have an {@code Authorization} header. */
  boolean named() {
    return identity.authorization().isPresent();
  }

  /**
   * Sends the request and waits for the complete response, whatever its status.
   *
   * @param endpoint a {@link NodeUrl}
   * @param limit the read timeout
   * @throws NotSentException if the request did not reach the node
   * @throws IOException if the response is missing, incomplete or not a node's: the outcome is
   *     unknown
   */
  public ApiResponse send(String endpoint, ApiRequest request, Duration limit) throws IOException {
    if (request.hasBody()) {
      Optional<ApiResponse> unavailable = check.beforeWrite(endpoint, prober(endpoint, limit));
      return unavailable.isPresent() ? unavailable.get() : unchecked(endpoint, request, limit);
    }
    // A read does no harm, and its response may spare the check a request.
    ApiResponse response = unchecked(endpoint, request, limit);
    check.afterRead(endpoint, prober(endpoint, limit));
    return response;
  }

  private LevelCheck.Node prober(String endpoint, Duration limit) {
    return uri -> unchecked(endpoint, ApiRequest.of("GET", uri), limit);
  }

  private ApiResponse unchecked(String endpoint, ApiRequest request, Duration limit)
      throws IOException {
    return reply(endpoint, begun(endpoint, request, limit));
  }

  /** Sends a {@code GET} as {@link #send} does. */
  public ApiResponse get(String endpoint, String uri, Duration limit) throws IOException {
    return send(endpoint, ApiRequest.of("GET", uri), limit);
  }

  /** Sends in parallel; returns the responses that came within {@code wait}, rejections too. */
  public List<ApiResponse> sendToEach(
      Collection<String> endpoints, Duration wait, Function<String, ApiRequest> request) {
    return ParallelRequests.ofAll(
            endpoints, wait, node -> () -> send(node, request.apply(node), wait))
        .values()
        .stream()
        .flatMap(said -> said.response().stream())
        .toList();
  }

  /**
   * Sends {@code request} and streams the lines of a successful response to {@code lines}. Returns
   * the response only if it is a rejection.
   *
   * @param silence the read timeout, after which the node is presumed dead
   * @throws IOException if the response is missing or breaks off
   */
  Optional<ApiResponse> follow(
      String endpoint, ApiRequest request, Duration silence, ResponseStream.Lines lines)
      throws IOException {
    HttpURLConnection connection = begun(endpoint, request, silence);
    boolean refused =
        connection.getResponseCode() != HttpURLConnection.HTTP_OK
            || connection.getHeaderField("Error") != null;
    try {
      check.afterRead(endpoint, prober(endpoint, silence));
      if (refused) {
        return Optional.of(reply(endpoint, connection));
      }
      BufferedReader reader =
          new BufferedReader(
              new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
      String line = reader.readLine();
      while (line != null && lines.take(line)) {
        line = reader.readLine();
      }
      return Optional.empty();
    } finally {
      connection.disconnect();
    }
  }

  /** Sends the request and waits for the response headers; the body can then be streamed. */
  private HttpURLConnection begun(String endpoint, ApiRequest request, Duration limit)
      throws IOException {
    if (!NodeUrl.isEncrypted(endpoint)) {
      return beginOnce(endpoint, request, limit);
    }
    try {
      return beginOnce(endpoint, request, limit);
    } catch (NotSentException e) {
      IOException cause = (IOException) e.getCause();
      throw new NotSentException(TlsFailure.explained(endpoint, identity.encryption(), cause));
    } catch (IOException e) {
      // In TLS 1.3 the node checks a client certificate after the client's handshake has ended.
      IOException why = TlsFailure.explained(endpoint, identity.encryption(), e);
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

  private HttpURLConnection beginOnce(String endpoint, ApiRequest request, Duration limit)
      throws IOException {
    String id = RequestEcho.newId();
    HttpURLConnection connection = connect(endpoint, request, id, limit);
    if (request.hasBody()) {
      try (OutputStream out = connection.getOutputStream()) {
        out.write(request.body().unsafeArray());
      }
    }
    int status = connection.getResponseCode();
    if (status < 0) {
      throw new IOException("the response is not HTTP");
    }
    if (TlsFailure.WANTED.equals(connection.getHeaderField("Error"))) {
      throw new NotSentException(TlsFailure.wanted(endpoint));
    }
    if (!RequestEcho.isFromNode(connection, status, id, request.path())) {
      connection.disconnect();
      throw new ForeignResponseException(status);
    }
    check.heard(endpoint, number(header(connection, LevelCheck.HEADER)).orElse(0));
    return connection;
  }

  private HttpURLConnection connect(String endpoint, ApiRequest request, String id, Duration limit)
      throws IOException {
    var url = URI.create(NodeUrl.of(endpoint, request.uri())).toURL();
    HttpURLConnection connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
    if (NodeUrl.isEncrypted(endpoint)) {
      TlsConnector.encrypt(connection, identity.encryption());
    }
    connection.setConnectTimeout(CONNECT_MILLIS);
    connection.setReadTimeout(Math.toIntExact(limit.toMillis()));
    connection.setInstanceFollowRedirects(false);
    connection.setUseCaches(false);
    connection.setRequestMethod(request.method());
    connection.setRequestProperty(LevelCheck.HEADER, "?");
    connection.setRequestProperty(RequestEcho.HEADER, id);
    identity
        .authorization()
        .ifPresent(header -> connection.setRequestProperty("Authorization", header));
    request
        .idempotencyKey()
        .ifPresent(key -> connection.setRequestProperty("Idempotency-Key", key));
    if (request.hasBody()) {
      connection.setRequestProperty("Content-Type", request.type());
      connection.setDoOutput(true);
      // Also keeps the JDK from retrying the request on its own.
      connection.setFixedLengthStreamingMode(request.body().length());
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
      // Older JDKs end the stream without an error.
      if (bytes.length < connection.getContentLengthLong()) {
        throw new IOException("the response broke off");
      }
      return Bytes.wrap(bytes);
    }
  }

  private static ApiResponse reply(String endpoint, HttpURLConnection connection)
      throws IOException {
    int status = connection.getResponseCode();
    return new ApiResponse(
        endpoint,
        status,
        header(connection, "Error"),
        number(header(connection, "Version")),
        number(header(connection, "Ttl")),
        header(connection, "Stale").equals("true"),
        new ApiResponse.Copies(
            number(header(connection, "Version1")),
            number(header(connection, "Version2")),
            number(header(connection, "Val-Offset"))),
        read(connection, status));
  }

  private static OptionalLong number(String text) {
    return text.matches("[0-9]{1,18}")
        ? OptionalLong.of(Long.parseLong(text))
        : OptionalLong.empty();
  }

  private static String header(HttpURLConnection connection, String name) {
    return Objects.requireNonNullElse(connection.getHeaderField(name), "");
  }
}
