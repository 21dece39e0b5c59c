package io.raftwood.cli.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.Target;

/** The {@link Target}s of requests on trees. */
final class TreeTarget {
  private static final String LIST = "raftwood tree list";

  private TreeTarget() {}

  static Target all() {
    return new Target("the trees", LIST, LIST);
  }

  static Target tree(Bytes tree) {
    return new Target(
        "tree " + Target.quoted(tree), "raftwood tree info " + Target.argument(tree), LIST);
  }

  static Target key(Bytes tree, Bytes key) {
    String name = Target.argument(tree);
    return new Target(
        "key " + Target.quoted(key) + " of tree " + Target.quoted(tree),
        "raftwood tree get " + name + " " + Target.argument(key),
        "raftwood tree range " + name);
  }
}
