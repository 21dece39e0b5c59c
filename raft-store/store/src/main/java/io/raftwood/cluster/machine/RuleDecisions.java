package io.raftwood.cluster.machine;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.PinChoices;
import io.raftwood.cluster.RuleChange;
import io.raftwood.cluster.RuleChange.Stage;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.level.Feature;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Applies the steps of a slot rule change to the map. Apply thread only; deterministic. */
record RuleDecisions(ClusterState state, ClusterMap map) {
  ClusterResult set(ShardingCommand.SetRule command) {
    Sharding now = map.sharding();
    boolean chosen = now.ruleChange().version() > 0;
    if (chosen && command.initial()) {
      return new ClusterResult.Accepted(map.epoch(), false);
    }
    return !chosen && command.rule().equals(now.rule())
        ? step(now.rule(), Stage.IDLE, "")
        : begin(now, rule -> rule.withHashTags(command.rule().hashTags()));
  }

  ClusterResult pin(ShardingCommand.SetPins command, int level) {
    Sharding now = map.sharding();
    PinChoices choices =
        now.choices().withChosen(command.pinned().keySet()).withChosen(command.unpinned());
    return begin(
        Feature.HTTP_DATABASES.isEnabledAt(level) ? now.with(choices) : now, command::appliedTo);
  }

  ClusterResult pinByDefault(ShardingCommand.SetDefaultPins command) {
    Sharding now = map.sharding();
    if (now.ruleChange().version() != command.version()) {
      return new ClusterResult.EpochMismatch(map.epoch());
    }
    Map<Integer, Integer> pinned = new TreeMap<>(command.pinned());
    pinned.keySet().removeIf(database -> !now.isOpen(database));
    PinChoices choices = now.choices().withDefaults(pinned.keySet()).withChosen(command.used());
    return begin(now.with(choices), rule -> rule.withPins(pinned, Set.of()));
  }

  /** {@code now} is the map's sharding, with the choices that the command brings. */
  private ClusterResult begin(Sharding now, UnaryOperator<SlotRule> change) {
    if (change.apply(now.wantedRule()).equals(now.wantedRule())) {
      return now.equals(map.sharding())
          ? new ClusterResult.Accepted(map.epoch(), false)
          : store(now);
    }
    SlotRule wanted = change.apply(now.rule());
    if (now.ruleChange().isInProgress()) {
      return wanted.equals(now.rule())
          ? store(now.withRule(wanted, Stage.IDLE, "the change was cancelled"))
          : new ClusterResult.InvalidPlacement(now.ruleChange().activity());
    }
    if (now.pending().isPresent()) {
      return new ClusterResult.InvalidPlacement(now.pending().get().parent() + " is being split");
    }
    // One group has every name under any rule, and learns the rule when it prepares a split.
    return store(map.dataGroups().size() == 1 ? now.withRule(wanted) : now.changingTo(wanted));
  }

  ClusterResult checked(ShardingCommand.RuleChecked command) {
    SlotRule rule = map.sharding().rule();
    RuleChange change = map.sharding().ruleChange();
    if (!change.isInProgress() || change.version() != command.version()) {
      return new ClusterResult.Accepted(map.epoch(), false);
    }
    if (!command.obstacle().isEmpty()) {
      return store(withoutRefusedChoices().withRule(rule, Stage.IDLE, command.obstacle()));
    }
    return change.isFenced()
        ? step(map.sharding().wantedRule(), Stage.IDLE, "")
        : step(rule, Stage.FENCED, "");
  }

  /**
   * A default pin that could not be changed is still a default, so that a restore can try again.
   */
  private Sharding withoutRefusedChoices() {
    Sharding now = map.sharding();
    List<Integer> kept =
        now.rule().pins().keySet().stream()
            .filter(
                database -> !now.rule().pinOf(database).equals(now.wantedRule().pinOf(database)))
            .filter(now.choices().defaults()::contains)
            .toList();
    return now.with(now.choices().withoutChosen(kept));
  }

  private ClusterResult step(SlotRule rule, Stage stage, String obstacle) {
    return store(map.sharding().withRule(rule, stage, obstacle));
  }

  private ClusterResult store(Sharding sharding) {
    ClusterMap next = map.with(sharding);
    return new ClusterResult.Accepted(
        state.storeChanged(next, next.nodes(), next.groups()).epoch(), true);
  }
}
