package io.raftwood.bench.servers;

import io.raftwood.bench.torture.machine.Detours;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The distance between the servers of a cluster, and the relays that make it. Not thread-safe. */
public final class Distance implements AutoCloseable {
  /** Servers connect to each other directly. */
  public static final Distance NONE = new Distance(Duration.ZERO, Optional.empty());

  private final Duration roundTrip;
  private final Optional<Detours> detours;
  private final List<DelayRelay> relays = new ArrayList<>();

  private Distance(Duration roundTrip, Optional<Detours> detours) {
    this.roundTrip = roundTrip;
    this.detours = detours;
  }

  /**
   * A distance of {@code roundTrip}, which may be zero.
   *
   * @param directory for what has to be compiled
   */
  public static Distance of(Duration roundTrip, Path directory) throws IOException {
    return roundTrip.isZero()
        ? NONE
        : new Distance(roundTrip, Optional.of(Detours.compile(directory)));
  }

  /** The port that other servers must connect to, to reach {@code port} across the distance. */
  int across(int port) throws IOException {
    if (roundTrip.isZero()) {
      return port;
    }
    DelayRelay relay = new DelayRelay(port, roundTrip.dividedBy(2));
    relays.add(relay);
    return relay.port();
  }

  /**
   * The environment of servers that cannot advertise a port other than the one they listen on: it
   * takes their connections to {@code count} ports from {@code first} on across the distance.
   */
  Map<String, String> environment(int first, int count) throws IOException {
    Map<Integer, Integer> ports = new HashMap<>();
    for (int port = first; port < first + count; port++) {
      ports.put(port, across(port));
    }
    return detours.map(library -> library.environment(ports)).orElse(Map.of());
  }

  @Override
  public void close() throws IOException {
    for (DelayRelay relay : relays) {
      relay.close();
    }
  }
}
