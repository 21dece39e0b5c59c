package io.raftwood.change;

/**
 * A position between two changes of a group: before change {@code number} of {@code revision}. All
 * replicas agree on it, since they count the same. After the last change of revision 7 is (8, 0),
 * whether there is a revision 8 yet or not.
 *
 * @param revision the group's revision of the next change, at least
 * @param number how many changes of that revision precede this position; one command can make
 *     thousands
 */
public record ChangePosition(long revision, int number) implements Comparable<ChangePosition> {
  /** Before every change. */
  public static final ChangePosition FIRST = new ChangePosition(0, 0);

  public ChangePosition {
    if (revision < 0 || number < 0) {
      throw new IllegalArgumentException("no place: " + revision + ", " + number);
    }
  }

  /** The position after all changes up to and including {@code revision}. */
  public static ChangePosition behind(long revision) {
    return new ChangePosition(revision + 1, 0);
  }

  /** The position after the change at this one. */
  public ChangePosition following() {
    return new ChangePosition(revision, number + 1);
  }

  ChangePosition max(ChangePosition other) {
    return compareTo(other) < 0 ? other : this;
  }

  @Override
  public int compareTo(ChangePosition other) {
    int byRevision = Long.compare(revision, other.revision);
    return byRevision != 0 ? byRevision : Integer.compare(number, other.number);
  }
}
