package io.raftwood.cluster;

import java.util.Locale;

/** A node's standing in the cluster: active, draining, leaving or standby. */
public enum MemberState {
  /** Hosts replicas, and may be given more. */
  ACTIVE(0),
  /** Is given no more replicas; those that it has go elsewhere. */
  DRAINING(1),
  /** Is removed; it is still listed until its replica of the meta group is gone. */
  LEAVING(2),

  /** Is a learner of every data group and of the meta group; votes that it has go elsewhere. */
  STANDBY(3);

  private final int tag;

  MemberState(int tag) {
    this.tag = tag;
  }

  /** The tag in the formats; never reused. */
  public int tag() {
    return tag;
  }

  /** The word shown to operators. */
  public String token() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * The standing with {@code tag}.
   *
   * @throws IllegalArgumentException when there is none
   */
  public static MemberState of(int tag) {
    for (MemberState standing : values()) {
      if (standing.tag == tag) {
        return standing;
      }
    }
    throw new IllegalArgumentException("no standing has tag " + tag);
  }
}
