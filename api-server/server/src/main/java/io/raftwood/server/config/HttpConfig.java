package io.raftwood.server.config;

import static io.raftwood.server.config.Units.GIB;
import static io.raftwood.server.config.Units.KIB;
import static io.raftwood.server.config.Units.MIB;

import io.raftwood.memory.MemoryPlan;
import java.time.Duration;
import java.util.List;

/** The HTTP port and its limits. */
public record HttpConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<String> HOST =
      SECTION.add(
          "http.host",
          SettingTypes.text("a host name or IPv4 address", Endpoint::isHost),
          "127.0.0.1",
          "Address that the HTTP port listens on.");

  public String host() {
    return values.get(HOST);
  }

  public static final Setting<Integer> PORT =
      SECTION.add("http.port", SettingTypes.integer(1, 65_535), "8082", "Port of the HTTP API.");

  public int port() {
    return values.get(PORT);
  }

  public static final Setting<List<String>> NAMES =
      SECTION.add(
          "http.names",
          SettingTypes.hosts(100),
          "",
          "Additional host names that browsers may use to reach the node, for example a proxy's."
              + " IP addresses, localhost and the names in this configuration are always allowed."
              + " Other clients may use any name.");

  public List<String> names() {
    return values.get(NAMES);
  }

  public static final Setting<Integer> IO_THREADS =
      SECTION.add(
          "http.io-threads",
          SettingTypes.integer(0, 256),
          "0",
          "Threads that serve all HTTP connections; 0 = one for every two processors.");

  public int ioThreads() {
    return values.get(IO_THREADS);
  }

  public static final Setting<Long> BODY_MAX =
      SECTION.add(
          "http.body-max",
          SettingTypes.bytes(KIB, 32 * MIB),
          "32MiB",
          "Maximum size of a request body. The default is the maximum size of a value.");

  public long bodyMax() {
    return values.get(BODY_MAX);
  }

  public static final Setting<Long> BYTES_IN_FLIGHT_MAX =
      SECTION.add(
          "http.bytes-in-flight-max",
          SettingTypes.bytes(MIB, 64 * GIB),
          MemoryPlan.BYTES_IN_FLIGHT.bytes() / MIB + "MiB",
          "Total size of all request bodies in flight; further requests are rejected"
              + " (overloaded). Requests of up to 64 KiB may use an eighth more. At least"
              + " http.body-max. Large responses that clients have not read yet may use the same"
              + " amount again; further ones wait.");

  public long bytesInFlightMax() {
    return values.get(BYTES_IN_FLIGHT_MAX);
  }

  public static final Setting<Integer> CONNECTIONS_MAX =
      SECTION.add(
          "http.connections-max",
          SettingTypes.integer(1, 1_000_000),
          "4096",
          "Maximum number of open HTTP connections; further ones are closed at once.");

  public int connectionsMax() {
    return values.get(CONNECTIONS_MAX);
  }

  public static final Setting<Integer> CONNECTIONS_PER_ADDRESS =
      SECTION.add(
          "http.connections-per-address",
          SettingTypes.integer(0, 1_000_000),
          "0",
          "Maximum number of open HTTP connections from one client address; 0 = 90% of"
              + " http.connections-max. All clients behind a proxy have the proxy's address.");

  public int connectionsPerAddress() {
    return values.get(CONNECTIONS_PER_ADDRESS);
  }

  public static final Setting<Duration> REQUEST_TIMEOUT =
      SECTION.add(
          "http.request-timeout",
          SettingTypes.duration(Duration.ofMillis(100), Duration.ofMinutes(10)),
          "10s",
          "Maximum time from the end of a request's headers until its response is ready.");

  public Duration requestTimeout() {
    return values.get(REQUEST_TIMEOUT);
  }

  public static final Setting<Duration> STALE_FALLBACK_AFTER =
      SECTION.add(
          "http.stale-fallback-after",
          SettingTypes.duration(Duration.ofMillis(10), Duration.ofMinutes(10)),
          "1s",
          "A default read waits this long for a leader. Then the node serves a stale read from its"
              + " own replica, with the header Stale: true. At most http.request-timeout.");

  public Duration staleFallbackAfter() {
    return values.get(STALE_FALLBACK_AFTER);
  }

  public static final Setting<Boolean> PLAIN =
      SECTION.add(
          "http.plain",
          SettingTypes.flag(),
          "true",
          "Whether http.port accepts clients from other machines. With false they need"
              + " https.port.");

  public boolean plain() {
    return values.get(PLAIN);
  }

  private static final String LOOPBACK = "127.0.0.1";

  /** Checks that the limits fit each other. */
  public HttpConfig {
    long bytesInFlightMax = values.get(BYTES_IN_FLIGHT_MAX);
    Duration staleFallbackAfter = values.get(STALE_FALLBACK_AFTER);
    Duration requestTimeout = values.get(REQUEST_TIMEOUT);
    // A file written for builds whose maximum body is one byte smaller must still be valid.
    if (values.get(BODY_MAX) == 32 * MIB && bytesInFlightMax == 32 * MIB - 1) {
      values = values.with(BODY_MAX, bytesInFlightMax);
    }
    long bodyMax = values.get(BODY_MAX);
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
    return plain() || Endpoint.isLoopback(host()) ? host() : LOOPBACK;
  }
}
