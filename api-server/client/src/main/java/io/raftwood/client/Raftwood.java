package io.raftwood.client;

import io.raftwood.client.transport.DataPolicy;
import io.raftwood.client.transport.HttpTransport;
import io.raftwood.client.transport.NodeUrl;
import io.raftwood.client.transport.Tls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/**
 * The client of a cluster. It is thread-safe: share one in an application.
 *
 * {@snippet :
 * try (Raftwood cluster = Raftwood.builder("db1:8082", "db2:8082", "db3:8082").build()) {
 *   cluster.database(0).put("greeting", "hello");
 * }
 * }
 */
public final class Raftwood implements AutoCloseable {
  private static final int DATABASES = 16;

  private final Nodes nodes;

  private Raftwood(Nodes nodes) {
    this.nodes = nodes;
  }

  /**
   * Begins a client of these nodes. Name at least three, since it contacts no others.
   *
   * @param endpoints each {@code host:port}, {@code http://host:port} or {@code https://host:port}
   */
  public static Builder builder(String... endpoints) {
    return builder(List.of(endpoints));
  }

  /** Like {@link #builder(String...)}. */
  public static Builder builder(List<String> endpoints) {
    return new Builder(endpoints);
  }

  /** One of the databases 0 to 15. */
  public Database database(int number) {
    if (number < 0 || number >= DATABASES) {
      throw new IllegalArgumentException("database " + number + " is not within 0..15");
    }
    return new Database(new Session(nodes, number));
  }

  /** Ends all watches and releases all locks. Later calls throw {@link IllegalStateException}. */
  @Override
  public void close() {
    nodes.close();
  }

  /** The settings of a client. Not thread-safe. */
  public static final class Builder {
    private static final Pattern ENDPOINT =
        Pattern.compile("(?:[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::([0-9]{1,5}))?");

    private final List<String> endpoints;
    private Map<String, String> headers = Map.of();
    private Optional<SSLContext> tls = Optional.empty();
    private Optional<Consistency> consistency = Optional.empty();
    private Duration timeout = Duration.ofSeconds(30);

    private Builder(List<String> endpoints) {
      if (endpoints.isEmpty()) {
        throw new IllegalArgumentException("no endpoints");
      }
      for (String endpoint : endpoints) {
        Matcher parts = ENDPOINT.matcher(NodeUrl.bare(endpoint));
        if (!parts.matches()
            || parts.group(1) != null && Integer.parseInt(parts.group(1)) > 0xffff) {
          // What precedes an @ may be a password.
          String shown = endpoint.replaceFirst("(?s).*@", "...@");
          throw new IllegalArgumentException("'" + shown + "' is not [http[s]://]host:port");
        }
      }
      this.endpoints = endpoints.stream().distinct().toList();
    }

    /** The trusted CAs and any client certificate. The default is that of the JVM. */
    public Builder tls(SSLContext context) {
      if (!endpoints.stream().allMatch(NodeUrl::isEncrypted)) {
        throw new IllegalArgumentException("with TLS, every endpoint must begin with https://");
      }
      tls = Optional.of(context);
      return this;
    }

    /** The credentials. They go unencrypted to an endpoint without {@code https://}. */
    public Builder user(String name, String password) {
      headers =
          Map.of(
              "Authorization",
              HttpTransport.authorization(
                  Objects.requireNonNull(name), Objects.requireNonNull(password)));
      return this;
    }

    /**
     * How long a request may take with all its retries: one second to five minutes, since nodes
     * recognize a repeated write for ten. The default is 30 seconds.
     */
    public Builder timeout(Duration limit) {
      if (limit.toSeconds() < 1 || limit.compareTo(DataPolicy.TIMEOUT_MAX) > 0) {
        throw new IllegalArgumentException("the timeout is not within one second and five minutes");
      }
      timeout = limit;
      return this;
    }

    /**
     * What reads see. The default is {@code LEASE} for records, and {@code LINEARIZABLE} for trees.
     */
    public Builder consistency(Consistency level) {
      consistency = Optional.of(level);
      return this;
    }

    /** The client. It connects at its first call. */
    public Raftwood build() {
      Tls sockets =
          tls.map(SSLContext::getSocketFactory)
              .<Tls>map(factory -> () -> factory)
              .orElse(HttpsURLConnection::getDefaultSSLSocketFactory);
      return new Raftwood(
          new Nodes(endpoints, new HttpTransport("java", headers, sockets), timeout, consistency));
    }
  }
}
