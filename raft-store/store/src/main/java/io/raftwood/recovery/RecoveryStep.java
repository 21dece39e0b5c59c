package io.raftwood.recovery;

/**
 * One step of a recovery on one survivor. Each may be repeated.
 *
 * @param kind what to do
 * @param group to which; empty where none is meant
 */
public record RecoveryStep(Kind kind, String group) {
  /** The step that joins the new cluster. */
  public static final RecoveryStep ADOPT = new RecoveryStep(Kind.ADOPT, "");

  /** The last step. */
  public static final RecoveryStep FINISH = new RecoveryStep(Kind.FINISH, "");

  /** The step that makes the survivor the only voter of {@code group}. */
  public static RecoveryStep lead(String group) {
    return new RecoveryStep(Kind.LEAD, group);
  }

  /** The step that deletes the survivor's replica or seed of {@code group}. */
  public static RecoveryStep discard(String group) {
    return new RecoveryStep(Kind.DISCARD, group);
  }

  /** What a step does. */
  public enum Kind {
    /** Writes the new cluster into the identity. */
    ADOPT(1),
    /** Makes the replica here the group's only voter. */
    LEAD(2),
    /** Writes the recovery report and ends. */
    FINISH(3),
    /** Deletes the replica or seed here. */
    DISCARD(4),

    /** Like {@link #LEAD}, but the log stays, so that the other survivors need no copy. */
    LEAD_WITH_LOG(5);

    private final int tag;

    Kind(int tag) {
      this.tag = tag;
    }

    int tag() {
      return tag;
    }

    static Kind of(int tag) {
      for (Kind kind : values()) {
        if (kind.tag == tag) {
          return kind;
        }
      }
      throw new IllegalArgumentException("no recovery step has tag " + tag);
    }
  }
}
