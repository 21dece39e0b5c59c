package io.raftwood.admin;

import io.raftwood.cluster.GroupPreference;
import java.util.List;

/**
 * The result of a {@link NodeChange}.
 *
 * @param verdict whether it was made
 * @param message why not, in one sentence; a warning or empty when it was made
 * @param epoch of the cluster map that knows of it; 0 when it was not made
 * @param groups the voters that groups are to have now, where that changed
 */
public record NodeChangeResult(
    Verdict verdict, String message, long epoch, List<GroupPreference> groups) {
  public NodeChangeResult {
    groups = List.copyOf(groups);
  }

  /** Whether a change was made. */
  public enum Verdict {
    /** The change is in the cluster map and is being executed. */
    MADE,
    /** It cannot be made. */
    REFUSED,
    /** Another change of the same groups is in progress. */
    UNDER_WAY,
    /** There is no such node. */
    NO_SUCH_NODE
  }

  public static NodeChangeResult made(long epoch, List<GroupPreference> groups) {
    return new NodeChangeResult(Verdict.MADE, "", epoch, groups);
  }

  public static NodeChangeResult not(Verdict verdict, String message) {
    return new NodeChangeResult(verdict, message, 0, List.of());
  }
}
