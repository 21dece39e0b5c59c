package io.raftwood.cluster;

import io.raftwood.bytes.Layout;
import java.util.List;

/**
 * The progress of a slot rule change. With several data groups it is allowed only if no stored name
 * would belong to another group.
 *
 * @param version counts the steps of all changes; 0 while nobody has chosen a rule
 * @param slotEpoch the last that a change gave to all data groups
 * @param obstacle why the last change was given up; empty if it was not
 */
public record RuleChange(long version, Stage stage, int slotEpoch, String obstacle) {
  static final RuleChange NONE = new RuleChange(0, Stage.IDLE, 0, "");

  static final Layout<RuleChange> LAYOUT =
      f ->
          new RuleChange(
              f.counter(RuleChange::version),
              f.oneOf(RuleChange::stage, List.of(Stage.values())),
              f.count(RuleChange::slotEpoch, 0, Integer.MAX_VALUE),
              f.text(RuleChange::obstacle));

  /** The old rule holds in all stages. */
  public enum Stage {
    /** No change is in progress. */
    IDLE,
    /** The names are checked, without any effect on requests. */
    CHECKING,
    /** The names are checked again, while requests whose group depends on the rule wait. */
    FENCED
  }

  public boolean isInProgress() {
    return stage != Stage.IDLE;
  }

  public boolean isFenced() {
    return stage == Stage.FENCED;
  }
}
