package io.raftwood.cli.transfer.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.client.Identity;
import io.raftwood.cli.client.NodeClient;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URL;
import java.time.Duration;

/**
 * A client of hustdb's front end or of one of its nodes. All its requests can be repeated. Methods
 * throw {@link CommandFailedException}, with {@link ExitCode#UNAVAILABLE} if there is no response.
 * Thread-safe.
 *
 * @param loginOptions the options that give this server's credentials
 */
record HustdbHttp(String address, Identity identity, Duration timeout, String loginOptions) {
  private static final int ATTEMPTS = 3;
  private static final Duration PAUSE = Duration.ofMillis(300);

  /**
   * A response.
   *
   * @param version that of the record; 0 if there is none
   * @param partial whether only one of the two masters has taken a write
   */
  record Response(int status, long version, boolean partial, Bytes body) {
    boolean isOk() {
      return status == HttpURLConnection.HTTP_OK;
    }
  }

  /** Reads a response as it arrives. It is called again if the connection breaks. */
  @FunctionalInterface
  interface Reader<T> {
    T read(HttpURLConnection response, InputStream body) throws IOException;
  }

  /** A {@code GET}, or a {@code POST} if there is a {@code body}. */
  Response send(String uri, Bytes body) {
    return send(
        uri,
        body,
        (response, in) ->
            new Response(
                response.getResponseCode(),
                response.getHeaderFieldLong("Version", 0),
                response.getHeaderField("Sync") != null,
                Bytes.wrap(in.readAllBytes())));
  }

  /** The body of a request that must succeed. */
  String text(String uri) {
    Response response = send(uri, Bytes.EMPTY);
    if (!response.isOk()) {
      throw unexpected(uri, response.status());
    }
    return response.body().toUtf8();
  }

  CommandFailedException unexpected(String uri, int status) {
    return new CommandFailedException(
        ExitCode.FAILED, "hustdb at " + address + " returned HTTP " + status + " to " + uri);
  }

  <T> T send(String uri, Bytes body, Reader<T> reader) {
    for (int attempt = 1; ; attempt++) {
      try {
        return sendOnce(uri, body, reader);
      } catch (IOException e) {
        if (attempt == ATTEMPTS) {
          throw new CommandFailedException(
              ExitCode.UNAVAILABLE, "hustdb at " + address + ": " + NodeClient.reason(e));
        }
        TransferProgress.pause(PAUSE.toNanos());
      }
    }
  }

  // hustdb routes by the text of a URL, so characters that URI rejects must stay unescaped.
  @SuppressWarnings("deprecation")
  private <T> T sendOnce(String uri, Bytes body, Reader<T> reader) throws IOException {
    var connection =
        (HttpURLConnection) new URL("http://" + address + uri).openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(Math.toIntExact(timeout.toMillis()));
    connection.setReadTimeout(Math.toIntExact(timeout.toMillis()));
    connection.setInstanceFollowRedirects(false);
    // Without this header, a node inflates a compressed value, and may fail at that.
    connection.setRequestProperty("Accept-Encoding", "identity");
    identity
        .authorization()
        .ifPresent(header -> connection.setRequestProperty("Authorization", header));
    if (!body.isEmpty()) {
      connection.setRequestProperty("Content-Type", "text/plain");
      connection.setDoOutput(true);
      try (OutputStream out = connection.getOutputStream()) {
        out.write(body.unsafeArray());
      }
    }
    int status = connection.getResponseCode();
    if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
      throw new CommandFailedException(
          ExitCode.FAILED, "hustdb at " + address + " refuses the login: check " + loginOptions);
    }
    try (InputStream in =
        status < HttpURLConnection.HTTP_BAD_REQUEST
            ? connection.getInputStream()
            : connection.getErrorStream()) {
      return reader.read(connection, in == null ? InputStream.nullInputStream() : in);
    }
  }
}
