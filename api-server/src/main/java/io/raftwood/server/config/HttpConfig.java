package io.raftwood.server.config;

import static io.raftwood.server.config.Units.GIB;
import static io.raftwood.server.config.Units.KIB;
import static io.raftwood.server.config.Units.MIB;

import java.time.Duration;
import java.util.List;

/**
 * The HTTP port and its limits.
 *
 * @param host address to bind to
 * @param port 1..65535
 * @param names under which browsers reach the node, beside the addresses in the configuration
 * @param ioThreads threads that serve all connections; 0 = one for every two processors
 * @param bodyMax longest request body, in bytes
 * @param bytesInFlightMax bytes of all request bodies in flight together
 * @param connectionsMax open connections; further ones are closed at once
 * @param connectionsPerAddress those from one address; 0 = nine tenths of {@code connectionsMax}
 * @param requestTimeout from the end of a request's headers until its answer is known
 * @param staleFallbackAfter how long a plain read waits for a leader before the own replica answers
 * @param plain whether others than this machine are served without TLS
 */
public record HttpConfig(
    String host,
    int port,
    List<String> names,
    int ioThreads,
    long bodyMax,
    long bytesInFlightMax,
    int connectionsMax,
    int connectionsPerAddress,
    Duration requestTimeout,
    Duration staleFallbackAfter,
    boolean plain) {

  public static final Setting<String> HOST =
      new Setting<>(
          "http.host",
          SettingTypes.text("a host name or IPv4 address", Endpoint::isHost),
          "127.0.0.1",
          "Address that the HTTP port listens on.");

  public static final Setting<Integer> PORT =
      new Setting<>("http.port", SettingTypes.integer(1, 65_535), "8082", "Port of the HTTP API.");

  public static final Setting<List<String>> NAMES =
      new Setting<>(
          "http.names",
          SettingTypes.hosts(100),
          "",
          "More names under which browsers reach the node, for example a proxy's. Browsers are"
              + " served under addresses, localhost, the names in this configuration and these."
              + " Programs may use any name.");

  public static final Setting<Integer> IO_THREADS =
      new Setting<>(
          "http.io-threads",
          SettingTypes.integer(0, 256),
          "0",
          "Threads that serve all HTTP connections; 0 = one for every two processors.");

  public static final Setting<Long> BODY_MAX =
      new Setting<>(
          "http.body-max",
          SettingTypes.bytes(KIB, 32 * MIB),
          "32MiB",
          "Longest request body. The default is the longest value.");

  public static final Setting<Long> BYTES_IN_FLIGHT_MAX =
      new Setting<>(
          "http.bytes-in-flight-max",
          SettingTypes.bytes(MIB, 64 * GIB),
          "128MiB",
          "Bytes that the bodies of all requests under way may take together; a request beyond"
              + " that is refused (overloaded). Requests of up to 64 KiB may take an eighth more."
              + " At least http.body-max. Long answers that clients have not taken yet may take as"
              + " much again; further ones wait.");

  public static final Setting<Integer> CONNECTIONS_MAX =
      new Setting<>(
          "http.connections-max",
          SettingTypes.integer(1, 1_000_000),
          "4096",
          "Most open HTTP connections; further ones are closed at once.");

  public static final Setting<Integer> CONNECTIONS_PER_ADDRESS =
      new Setting<>(
          "http.connections-per-address",
          SettingTypes.integer(0, 1_000_000),
          "0",
          "Most open HTTP connections from one client address, so that one client leaves room for"
              + " others; 0 = nine tenths of http.connections-max. All clients behind a proxy have"
              + " the proxy's address.");

  public static final Setting<Duration> REQUEST_TIMEOUT =
      new Setting<>(
          "http.request-timeout",
          SettingTypes.duration(Duration.ofMillis(100), Duration.ofMinutes(10)),
          "10s",
          "Longest time from the end of a request's headers until its answer is known.");

  public static final Setting<Duration> STALE_FALLBACK_AFTER =
      new Setting<>(
          "http.stale-fallback-after",
          SettingTypes.duration(Duration.ofMillis(10), Duration.ofMinutes(10)),
          "1s",
          "A plain read waits this long for a leader. Then the node answers from its own replica,"
              + " with the header Stale: true. At most http.request-timeout.");

  public static final Setting<Boolean> PLAIN =
      new Setting<>(
          "http.plain",
          SettingTypes.flag(),
          "true",
          "Whether http.port serves others than this machine. With false they need https.port.");

  /** Those that this build acts on, in the order of the documentation. */
  static final List<Setting<?>> ALL =
      List.of(
          HOST,
          PORT,
          NAMES,
          IO_THREADS,
          BODY_MAX,
          BYTES_IN_FLIGHT_MAX,
          CONNECTIONS_MAX,
          CONNECTIONS_PER_ADDRESS,
          REQUEST_TIMEOUT,
          STALE_FALLBACK_AFTER,
          PLAIN);

  private static final String LOOPBACK = "127.0.0.1";

  /** Checks the ranges and that the limits fit each other. */
  public HttpConfig {
    HOST.require(host);
    PORT.require(port);
    names = List.copyOf(NAMES.require(names));
    IO_THREADS.require(ioThreads);
    BODY_MAX.require(bodyMax);
    BYTES_IN_FLIGHT_MAX.require(bytesInFlightMax);
    CONNECTIONS_MAX.require(connectionsMax);
    CONNECTIONS_PER_ADDRESS.require(connectionsPerAddress);
    REQUEST_TIMEOUT.require(requestTimeout);
    STALE_FALLBACK_AFTER.require(staleFallbackAfter);
    if (bytesInFlightMax < bodyMax) {
      throw new ConfigException(
          "http.bytes-in-flight-max: '"
              + Units.formatBytes(bytesInFlightMax)
              + "' is below http.body-max, "
              + Units.formatBytes(bodyMax)
              + ": no body of that length could be admitted");
    }
    if (staleFallbackAfter.compareTo(requestTimeout) > 0) {
      throw new ConfigException(
          "http.stale-fallback-after: '"
              + Units.formatDuration(staleFallbackAfter)
              + "' is above http.request-timeout, "
              + Units.formatDuration(requestTimeout)
              + ": it would never happen");
    }
  }

  /** The address that {@code port} is bound to: loopback if others are to use TLS. */
  public String plainHost() {
    return plain || Endpoint.isLoopback(host) ? host : LOOPBACK;
  }
}
