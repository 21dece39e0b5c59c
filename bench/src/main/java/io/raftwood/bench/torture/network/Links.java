package io.raftwood.bench.torture.network;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The current network faults, which several faults may change concurrently. Thread-safe. */
public final class Links {
  private final Network network;
  private final Set<Link> cut = new HashSet<>();
  private final Map<Integer, Integer> loss = new HashMap<>();
  private final Set<Integer> slow = new HashSet<>();
  private final Set<Integer> altered = new HashSet<>();
  private final Set<Integer> narrow = new HashSet<>();

  /** Starts without faults. */
  public Links(Network network) {
    this.network = network;
  }

  /** Whether this machine can inject network faults. */
  public boolean canBeCut() {
    return network.limitation().isEmpty();
  }

  /** Drops all packets in these directions. */
  public synchronized void cut(Collection<Link> links) throws IOException {
    cut.addAll(links);
    apply();
  }

  /** Lets packets pass again in these directions. */
  public synchronized void restore(Collection<Link> links) throws IOException {
    cut.removeAll(links);
    apply();
  }

  /** Drops {@code percent} of what {@code node} receives from other nodes. */
  public synchronized void lose(int node, int percent) throws IOException {
    loss.put(node, percent);
    apply();
  }

  /** Makes the interface of {@code node} slow. */
  public synchronized void slow(int node) throws IOException {
    slow.add(node);
    apply();
  }

  /** Alters a byte in some of the packets that {@code node} receives from other nodes. */
  public synchronized void alter(int node) throws IOException {
    altered.add(node);
    apply();
  }

  /** Drops large packets between {@code node} and the others, as a wrong MTU does. */
  public synchronized void narrow(int node) throws IOException {
    narrow.add(node);
    apply();
  }

  /** Removes all faults. */
  public synchronized void heal() throws IOException {
    boolean hindered = !rules().equals(LinkRules.NONE);
    cut.clear();
    loss.clear();
    slow.clear();
    altered.clear();
    narrow.clear();
    if (hindered) {
      apply();
    }
  }

  private void apply() throws IOException {
    network.apply(rules());
  }

  private LinkRules rules() {
    return new LinkRules(cut, loss, slow, altered, narrow);
  }
}
