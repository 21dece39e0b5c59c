package io.raftwood.cluster;

import io.raftwood.bytes.Layout;
import io.raftwood.kv.redis.DatabaseSet;
import java.util.Collection;

/**
 * Who has decided whether each database is pinned. A pin that is in neither set is from an earlier
 * feature level, and counts as chosen.
 *
 * @param defaults the databases that the cluster has pinned by default, or has tried to
 * @param chosen those that were pinned or unpinned on purpose, which overrides the default for good
 */
public record PinChoices(DatabaseSet defaults, DatabaseSet chosen) {
  public static final PinChoices NONE = new PinChoices(DatabaseSet.NONE, DatabaseSet.NONE);

  static final Layout<PinChoices> LAYOUT =
      f ->
          new PinChoices(
              f.field(PinChoices::defaults, DatabaseSet.LAYOUT),
              f.field(PinChoices::chosen, DatabaseSet.LAYOUT));

  public PinChoices withDefaults(Collection<Integer> databases) {
    return new PinChoices(plus(defaults, databases), chosen);
  }

  public PinChoices withChosen(Collection<Integer> databases) {
    return new PinChoices(defaults, plus(chosen, databases));
  }

  public PinChoices withoutChosen(Collection<Integer> databases) {
    return new PinChoices(
        defaults, new DatabaseSet(chosen.bits() & ~plus(DatabaseSet.NONE, databases).bits()));
  }

  private static DatabaseSet plus(DatabaseSet set, Collection<Integer> databases) {
    return new DatabaseSet(databases.stream().reduce(set.bits(), (bits, next) -> bits | 1 << next));
  }
}
