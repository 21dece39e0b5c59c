package io.raftwood.cli.transfer.cluster;

/** What an import does with data that the cluster has already. */
public enum ImportRule {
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
}
