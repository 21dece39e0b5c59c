package io.raftwood.cluster;

import io.raftwood.bytes.Layout;
import io.raftwood.slot.SlotRule;
import java.util.Map;
import java.util.Optional;

/**
 * The progress of a slot rule change. With several data groups it is allowed only if no stored name
 * would belong to another group.
 *
 * @param version counts the steps of all changes; 0 while nobody has chosen a rule
 * @param slotEpoch the last that a change gave to all data groups
 * @param obstacle why the last change was given up; empty if it was not
 * @param pins those that the last change leads to; empty if it turns hash tags on or off
 */
public record RuleChange(
    long version,
    Stage stage,
    int slotEpoch,
    String obstacle,
    Optional<Map<Integer, Integer>> pins) {
  static final RuleChange NONE = new RuleChange(0, Stage.IDLE, 0, "", Optional.empty());

  static final Layout<RuleChange> LAYOUT =
      f -> {
        long version = f.counter(RuleChange::version);
        // A change of the pins has stage numbers of its own, behind those of hash tags.
        int stages = Stage.values().length;
        int stage =
            f.count(
                change -> change.stage.ordinal() + (change.pins.isEmpty() ? 0 : stages),
                0,
                2 * stages - 1);
        return new RuleChange(
            version,
            Stage.values()[stage % stages],
            f.count(RuleChange::slotEpoch, 0, Integer.MAX_VALUE),
            f.text(RuleChange::obstacle),
            stage < stages
                ? Optional.empty()
                : Optional.of(f.field(change -> change.pins.orElseThrow(), SlotRule.PINS)));
      };

  /** The old rule holds in all stages. */
  public enum Stage {
    /** No change is in progress. */
    IDLE,
    /** The names are checked, without any effect on requests. */
    CHECKING,
    /** The names are checked again, while requests whose group depends on the rule wait. */
    FENCED
  }

  /** What happens while the change is in progress, for messages. */
  public String activity() {
    return pins.isPresent()
        ? "a database is being pinned or unpinned"
        : "hash tags are being turned on or off";
  }

  public boolean isInProgress() {
    return stage != Stage.IDLE;
  }

  public boolean isFenced() {
    return stage == Stage.FENCED;
  }
}
