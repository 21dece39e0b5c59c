package io.raftwood.server.config;

import io.raftwood.bytes.NameRule;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Settings of the cluster: how it is founded, and when its feature level rises. */
public record ClusterConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  private static final int NODES_MAX = 64;

  public static final Setting<Optional<String>> NAME =
      SECTION.add(
          "cluster.name",
          SettingTypes.optionalText(NameRule.NODE.text() + ", or empty", NameRule.NODE::allows),
          "",
          "Display name of the cluster. Nodes do not use it.");

  public Optional<String> name() {
    return values.get(NAME);
  }

  public static final Setting<List<InitialNode>> INITIAL_NODES =
      SECTION.add(
          "cluster.initial-nodes",
          SettingTypes.nodes(NODES_MAX),
          "",
          "The initial nodes of a new cluster: the same list in the same order on all of them."
              + " Empty = this node alone.");

  public List<InitialNode> initialNodes() {
    return values.get(INITIAL_NODES);
  }

  public static final Setting<Duration> FOUNDING_WAIT =
      SECTION.add(
          "cluster.founding-wait",
          SettingTypes.duration(Duration.ZERO, Duration.ofMinutes(10)),
          "5s",
          "How long a node with an empty data directory listens before it founds a cluster alone."
              + " If a cluster that lists it calls meanwhile, the node exits instead. 0s turns"
              + " the check off.");

  public Duration foundingWait() {
    return values.get(FOUNDING_WAIT);
  }

  public static final Setting<Integer> DATA_GROUPS =
      SECTION.add(
          "cluster.data-groups",
          SettingTypes.integer(1, 64),
          "1",
          "Number of Raft groups that share the 1024 slots in a new cluster. Splits add more;"
              + " the setting has no effect then.");

  public int dataGroups() {
    return values.get(DATA_GROUPS);
  }

  public static final Setting<Optional<Duration>> LEVEL_RAISE_DELAY =
      SECTION.add(
          "cluster.level-raise-delay",
          SettingTypes.orNever(SettingTypes.duration(Duration.ofSeconds(1), Duration.ofDays(365))),
          "1d",
          "Time from the last node's upgrade until the feature level is raised automatically,"
              + " which ends the chance to roll back. Set it on all nodes: the value of the"
              + " meta group's leader counts.");

  public Optional<Duration> levelRaiseDelay() {
    return values.get(LEVEL_RAISE_DELAY);
  }

  /** Checks that no name or address occurs twice. */
  public ClusterConfig {
    Set<String> seen = new HashSet<>();
    for (InitialNode node : values.get(INITIAL_NODES)) {
      refuseTwice(seen, node.name());
      refuseTwice(seen, node.http().toString());
      refuseTwice(seen, node.raft().toString());
    }
  }

  /** For a cluster that is being planned, before any node has a configuration file. */
  public ClusterConfig(Optional<String> name, List<InitialNode> initialNodes, int dataGroups) {
    this(
        SettingValues.DEFAULTS
            .with(NAME, name)
            .with(INITIAL_NODES, List.copyOf(initialNodes))
            .with(DATA_GROUPS, dataGroups));
  }

  private static void refuseTwice(Set<String> seen, String word) {
    if (!seen.add(word)) {
      throw new ConfigException(
          "cluster.initial-nodes: '" + word + "' occurs twice; names and addresses must differ");
    }
  }
}
