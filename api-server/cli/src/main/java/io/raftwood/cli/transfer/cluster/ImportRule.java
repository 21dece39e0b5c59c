package io.raftwood.cli.transfer.cluster;

/** What an import does with data that the cluster has already. */
public enum ImportRule {
  /** Only for hustdb, whose two copies of a record may differ: the higher version wins. */
  NEWER("newer"),
  /** Only for hustdb: the copy that is read last wins. */
  OVERWRITE("overwrite"),
  KEEP("keep"),
  REPLACE("replace");

  /** As {@code /admin/import} names it. */
  final String parameter;

  ImportRule(String parameter) {
    this.parameter = parameter;
  }

  /**
   * Nothing that exists is replaced without {@code --overwrite}, and with it a key is replaced
   * whole.
   */
  public static ImportRule of(boolean overwrite) {
    return overwrite ? REPLACE : KEEP;
  }

  /** The rule for hustdb. */
  public static ImportRule byItem(boolean overwrite) {
    return overwrite ? OVERWRITE : NEWER;
  }

  /** Whether it decides for a key with all its elements, and so never mixes old and new ones. */
  public boolean isOfWholeKeys() {
    return this == KEEP || this == REPLACE;
  }
}
