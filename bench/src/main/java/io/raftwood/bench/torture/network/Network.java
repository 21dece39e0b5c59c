package io.raftwood.bench.torture.network;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The network of one cluster. Thread-safe; nodes are numbered from 0. */
public interface Network extends AutoCloseable {
  /** A description for reports. */
  String description();

  /** Why network faults cannot be injected; empty if they can. */
  Optional<String> limitation();

  /** Where a node listens. */
  NodePorts address(int node);

  /** The command prefix that runs a program in the node's network; may be empty. */
  List<String> enter(int node);

  /**
   * Replaces the current faults with {@code rules}.
   *
   * @throws IOException if the machine refuses
   */
  void apply(LinkRules rules) throws IOException;

  /** Removes the network; may be called more than once. */
  @Override
  void close();
}
