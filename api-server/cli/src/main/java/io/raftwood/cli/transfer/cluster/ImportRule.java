package io.raftwood.cli.transfer.cluster;

/** What an import does with data that the cluster has already. */
public enum ImportRule {
  NEWER("newer", "would get higher versions and missing elements"),
  OVERWRITE("overwrite", "would be written over, except in trees"),
  KEEP("keep", "would be kept"),
  REPLACE("replace", "would be replaced");

  /** As {@code /admin/import} names it. */
  final String parameter;

  /** What a dry run says of the keys that exist. */
  public final String forecast;

  ImportRule(String parameter, String forecast) {
    this.parameter = parameter;
    this.forecast = forecast;
  }

  /** The rule for a source that is imported item by item. */
  public static ImportRule byItem(boolean overwrite) {
    return overwrite ? OVERWRITE : NEWER;
  }

  /** Whether it decides for a key with all its elements, and so never mixes old and new ones. */
  public boolean isOfWholeKeys() {
    return this == KEEP || this == REPLACE;
  }
}
