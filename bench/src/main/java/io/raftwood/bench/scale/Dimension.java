package io.raftwood.bench.scale;

import java.util.List;

/** The parameter that is varied while all others stay fixed. */
enum Dimension {
  /** Size of each value. */
  VALUE_BYTES("value-bytes"),
  /** Connections, over all nodes. */
  CONNECTIONS("connections"),
  /** Different records in the store; they stay there. */
  RECORDS("records"),
  /** Data groups; the cluster is a new one for each number. */
  GROUPS("groups"),
  /** Like {@link #GROUPS}, with the usual number of connections for each group. */
  BUSY_GROUPS("busy-groups"),
  /** Nodes that all hold everything; the cluster is a new one for each number. */
  NODES("nodes");

  private final String word;

  Dimension(String word) {
    this.word = word;
  }

  /** As on the command line. */
  String token() {
    return word;
  }

  /** The values that are measured unless others are named. */
  List<Integer> usual() {
    switch (this) {
      case RECORDS:
        return List.of(10_000, 100_000, 1_000_000);
      case VALUE_BYTES:
        return List.of(16, 100, 1024, 16_384, 131_072, 1_048_576);
      case CONNECTIONS:
        return List.of(1, 8, 64, 512, 4096);
      case GROUPS:
        return List.of(1, 2, 4, 8, 16, 32);
      case BUSY_GROUPS:
        return List.of(1, 8);
      default:
        return List.of(3, 5);
    }
  }

  /** Whether each value needs a cluster of its own. */
  boolean ofCluster() {
    return this == GROUPS || this == BUSY_GROUPS || this == NODES;
  }
}
