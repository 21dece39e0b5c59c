package io.raftwood.server.config;

/** Settings of the trees that are created through this node. */
public record DtConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  private static final int FANOUT_MIN = 4;
  private static final int FANOUT_MAX = 1024;

  public static final Setting<Boolean> AUTOCREATE =
      SECTION.add(
          "dt.autocreate",
          SettingTypes.flag(),
          "false",
          "Whether insert, put, load, and setcas without old_value create a tree that does not exist.");

  public boolean autocreate() {
    return values.get(AUTOCREATE);
  }

  public static final Setting<Integer> LEAF_MAX =
      SECTION.add(
          "dt.leaf-max",
          SettingTypes.integer(FANOUT_MIN, FANOUT_MAX),
          "64",
          "Maximum number of entries of a leaf, for trees that are created through this node.");

  public int leafMax() {
    return values.get(LEAF_MAX);
  }

  public static final Setting<Integer> INNER_MAX =
      SECTION.add(
          "dt.inner-max",
          SettingTypes.integer(FANOUT_MIN, FANOUT_MAX),
          "64",
          "Maximum number of children of an inner node, for trees that are created through this"
              + " node.");

  public int innerMax() {
    return values.get(INNER_MAX);
  }
}
