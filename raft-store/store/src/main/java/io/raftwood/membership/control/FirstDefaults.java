package io.raftwood.membership.control;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.RuleChange;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.cluster.command.SwitchCommand;
import io.raftwood.cluster.growth.DefaultPins;
import io.raftwood.kv.machine.RuleCheck;
import io.raftwood.level.Feature;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.meta.MetaClient;
import io.raftwood.raft.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Has a new cluster turn on what an upgrade leaves off: healing, JSON and default pins. */
public final class FirstDefaults {
  private static final Duration STEP_TIME = Duration.ofSeconds(5);

  private final ClusterDirectory directory;
  private final MetaClient meta;
  private final MetaLevel level;
  private CompletableFuture<?> proposal = CompletableFuture.completedFuture(null);

  FirstDefaults(ClusterDirectory directory, MetaClient meta, MetaLevel level) {
    this.directory = directory;
    this.meta = meta;
    this.level = level;
  }

  /** Has the directory hold back the requests that the missing pins would send elsewhere. */
  synchronized void expect() {
    directory.expectPins(directory.map().map(this::missingPins).orElse(Map.of()));
  }

  /** For one thread. */
  void tick() {
    expect();
    if (proposal.isDone()) {
      directory
          .map()
          .flatMap(this::next)
          .ifPresent(command -> proposal = meta.propose(command, Deadline.after(STEP_TIME)));
    }
  }

  /** Hash tags come before the pins, because they yield to any earlier change of the rule. */
  private Optional<ClusterCommand> next(ClusterMap map) {
    if (lacksSwitches(map)) {
      return Optional.of(new SwitchCommand.AdoptDefaults());
    }
    RuleChange change = map.sharding().ruleChange();
    Map<Integer, Integer> pins = new TreeMap<>(missingPins(map));
    if (pins.isEmpty()
        || change.isInProgress()
        || directory.isRuleExpected()
        || !Feature.HTTP_DATABASES.isEnabledAt(level.level())) {
      return Optional.empty();
    }
    // A node that is no founder holds no request back, so a write can come before the pin.
    Set<Integer> used =
        RuleCheck.databaseOf(change.obstacle()).filter(pins::containsKey).stream()
            .collect(Collectors.toSet());
    pins.keySet().removeAll(used);
    return Optional.of(new ShardingCommand.SetDefaultPins(pins, used, map.sharding()));
  }

  /** Whether this node has founded a cluster that has not adopted them yet. Thread-safe. */
  public boolean areDue() {
    return directory
        .map()
        .filter(map -> lacksSwitches(map) || !missingPins(map).isEmpty())
        .isPresent();
  }

  private boolean lacksSwitches(ClusterMap map) {
    return !map.healing().decided() && level.hasJustFounded();
  }

  private Map<Integer, Integer> missingPins(ClusterMap map) {
    return level.hasJustFounded() && level.beginsAtNewest()
        ? DefaultPins.ofNewCluster(map)
        : Map.of();
  }
}
