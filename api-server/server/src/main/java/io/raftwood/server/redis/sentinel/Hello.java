package io.raftwood.server.redis.sentinel;

import io.raftwood.bytes.Layout;
import io.raftwood.cluster.ClusterFields;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * What each node tells the others twice a second, and whenever it changes.
 *
 * @param host for clients; empty for a lone node that listens on all addresses
 * @param choice the newest that the node knows
 */
public record Hello(String node, State state, String host, Ports plain, Ports tls, Choice choice) {
  private static final Layout<Ports> PORTS =
      f -> new Ports(f.u16(Ports::redis), f.u16(Ports::sentinel));
  private static final Layout<Ports> ALL_PORTS =
      f -> new Ports(f.u16(Ports::redis), f.u16(Ports::sentinel), f.u16(Ports::cluster));
  private static final Layout<Choice> CHOICE =
      f -> new Choice(f.counter(Choice::epoch), f.text(Choice::master));

  /** Nodes of 1.3.0 that have no cluster port send format 1. */
  public static final Layout<Hello> LAYOUT =
      f -> {
        int format = f.u8(hello -> 2);
        f.require(format == 1 || format == 2, "format");
        Layout<Ports> ports = format == 1 ? PORTS : ALL_PORTS;
        return new Hello(
            f.field(Hello::node, ClusterFields.NAME),
            f.oneOf(Hello::state, List.of(State.values())),
            f.text(Hello::host),
            f.field(Hello::plain, ports),
            f.field(Hello::tls, ports),
            f.field(Hello::choice, CHOICE));
      };

  /** Whether clients should use a node. Ordinals are part of the format. */
  public enum State {
    /** It is ready, or was a moment ago, as during an election. */
    READY,
    /** It has not been ready for long, but some data group works. */
    DEGRADED,
    /** It is starting, or cut off. */
    UNAVAILABLE,
    /** It still serves, but is about to shut down. */
    STOPPING
  }

  /** The ports that clients are given; 0 = none. */
  public record Ports(int redis, int sentinel, int cluster) {
    public static final Ports NONE = new Ports(0, 0);

    /** Without a cluster port. */
    public Ports(int redis, int sentinel) {
      this(redis, sentinel, 0);
    }
  }

  /** The node that was made the master in {@code epoch}. The greater of two choices wins. */
  public record Choice(long epoch, String master) implements Comparable<Choice> {
    public static final Choice NONE = new Choice(0, "");

    @Override
    public int compareTo(Choice other) {
      return epoch == other.epoch
          ? master.compareTo(other.master)
          : Long.compare(epoch, other.epoch);
    }
  }

  Hello with(Choice newer) {
    return new Hello(node, state, host, plain, tls, newer);
  }

  Ports ports(boolean encrypted) {
    return encrypted ? tls : plain;
  }

  /** Whether the node has any port of that {@code kind}. */
  boolean has(ToIntFunction<Ports> kind) {
    return kind.applyAsInt(plain) + kind.applyAsInt(tls) > 0;
  }

  boolean isAvailable() {
    return state == State.READY || state == State.DEGRADED;
  }
}
