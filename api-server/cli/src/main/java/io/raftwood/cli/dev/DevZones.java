package io.raftwood.cli.dev;

import io.raftwood.bytes.NameRule;
import io.raftwood.cli.command.CommandFailedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The assignment of zones to the nodes of a development cluster. */
final class DevZones {
  @Option(
      names = "--zones",
      paramLabel = "A,B,C",
      description = "Zones that the nodes get in turn (default: those of the last start, or none).")
  private Optional<String> asked = Optional.empty();

  /** The zones by node name, for the nodes of {@code cluster} that have one. */
  Map<String, String> choose(DevCluster cluster, Optional<DevCluster> old) {
    List<String> zones =
        asked.map(DevZones::parse).or(() -> old.map(DevZones::last)).orElse(List.of(""));
    Map<String, String> chosen = new HashMap<>();
    for (DevNode node : cluster.nodes()) {
      chosen.put(node.name(), zones.get(chosen.size() % zones.size()));
    }
    chosen.values().removeIf(String::isEmpty);
    return chosen;
  }

  private static List<String> parse(String list) {
    List<String> zones = Stream.of(list.split(",", -1)).map(String::strip).toList();
    if (!zones.stream().allMatch(NameRule.NODE::allows)) {
      throw CommandFailedException.usage(
          "--zones: '" + list + "' cannot be used; allowed for each zone: " + NameRule.NODE.text());
    }
    return zones;
  }

  private static List<String> last(DevCluster cluster) {
    return cluster.nodes().stream().map(node -> node.settings().config().node().zone()).toList();
  }
}
