package io.raftwood.server.config;

import io.raftwood.bytes.NameRule;
import java.nio.file.Path;
import java.time.Duration;

/** The node's name, data directory and other node-wide settings. */
public record NodeConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<String> NAME =
      SECTION.add(
          "node.name",
          SettingTypes.text(NameRule.NODE.text(), NameRule.NODE::allows),
          "n1",
          "The node's name, unique in the cluster. It cannot be changed later.");

  public String name() {
    return values.get(NAME);
  }

  public static final Setting<String> ZONE =
      SECTION.add(
          "node.zone",
          SettingTypes.text(
              "empty, or " + NameRule.NODE.text(),
              zone -> zone.isEmpty() || NameRule.NODE.allows(zone)),
          "",
          "The node's availability zone. Groups are placed so that they outlast the loss of one.");

  public String zone() {
    return values.get(ZONE);
  }

  public static final Setting<Path> DATA_DIR =
      SECTION.add(
          "node.data-dir",
          SettingTypes.path(),
          "data/server",
          "Directory for all of the node's data. It is created if it does not exist.");

  public Path dataDir() {
    return values.get(DATA_DIR);
  }

  public static final Setting<Duration> WARM_UP =
      SECTION.add(
          "node.warm-up",
          SettingTypes.duration(Duration.ZERO, Duration.ofMinutes(1)),
          "12s",
          "Maximum warm-up time: after it starts, a node runs requests on scratch data so that"
              + " the JIT compiles its code before clients arrive. The optimizing JIT compiler"
              + " also runs at a lower priority than requests. 0s turns both off.");

  public Duration warmUp() {
    return values.get(WARM_UP);
  }

  public static final Setting<Duration> DRAIN_DELAY =
      SECTION.add(
          "node.drain-delay",
          SettingTypes.duration(Duration.ZERO, Duration.ofMinutes(5)),
          "0ms",
          "How long a node that shuts down keeps serving after /readyz has begun to fail, so that"
              + " proxies and Services can drop it. Its supervisor must allow for that.");

  public Duration drainDelay() {
    return values.get(DRAIN_DELAY);
  }

  public static final Setting<Boolean> INSECURE =
      SECTION.add(
          "insecure",
          SettingTypes.flag(),
          "false",
          "Allows ports beyond loopback without authentication. Anyone who can reach such a port"
              + " can read and change everything.");

  public boolean insecure() {
    return values.get(INSECURE);
  }
}
