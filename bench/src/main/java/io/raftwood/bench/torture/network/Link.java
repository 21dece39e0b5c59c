package io.raftwood.bench.torture.network;

import java.util.Set;

/** One direction between two nodes, which are numbered from 0. */
public record Link(int from, int to) {
  /** Both directions between two nodes. */
  public static Set<Link> both(int one, int other) {
    return Set.of(new Link(one, other), new Link(other, one));
  }
}
