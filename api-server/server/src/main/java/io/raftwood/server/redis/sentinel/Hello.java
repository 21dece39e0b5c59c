package io.raftwood.server.redis.sentinel;

import io.raftwood.bytes.Layout;
import io.raftwood.cluster.ClusterFields;
import java.util.List;

/**
 * What each node tells the others twice a second, and whenever it changes.
 *
 * @param host for clients; empty for a lone node that listens on all addresses
 * @param choice the newest that the node knows
 */
public record Hello(String node, State state, String host, Ports plain, Ports tls, Choice choice) {
  private static final Layout<Ports> PORTS =
      f -> new Ports(f.u16(Ports::redis), f.u16(Ports::sentinel));
  private static final Layout<Choice> CHOICE =
      f -> new Choice(f.counter(Choice::epoch), f.text(Choice::master));
  public static final Layout<Hello> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new Hello(
                  f.field(Hello::node, ClusterFields.NAME),
                  f.oneOf(Hello::state, List.of(State.values())),
                  f.text(Hello::host),
                  f.field(Hello::plain, PORTS),
                  f.field(Hello::tls, PORTS),
                  f.field(Hello::choice, CHOICE)));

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
  public record Ports(int redis, int sentinel) {
    public static final Ports NONE = new Ports(0, 0);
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

  boolean isAvailable() {
    return state == State.READY || state == State.DEGRADED;
  }
}
