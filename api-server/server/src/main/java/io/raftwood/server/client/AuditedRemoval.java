package io.raftwood.server.client;

import java.net.InetSocketAddress;
import java.util.Set;

/**
 * An HTTP call that removes any amount of data at once, for the {@link AuditLog}. It has one line,
 * and a second if its outcome was first unknown and then becomes known. Thread-safe.
 */
public final class AuditedRemoval {
  private static final Set<Outcome> MAY_HAVE_REMOVED =
      Set.of(Outcome.OK, Outcome.PARTIAL, Outcome.OUTCOME_UNKNOWN, Outcome.INTERNAL_FAULT);

  private final AuditLog log;
  private final String user;
  private final InetSocketAddress client;
  private final String action;
  private final String details;
  private final PositionsBefore before = new PositionsBefore();
  private boolean isLine;
  private boolean doubted;
  private boolean settled;

  /** The arguments are those of an {@link AuditEvent}. */
  public AuditedRemoval(
      AuditLog log, String user, InetSocketAddress client, String action, String details) {
    this.log = log;
    this.user = user;
    this.client = client;
    this.action = action;
    this.details = details;
  }

  /** Marks a line of a batch or transaction, which does not succeed by its request's success. */
  public synchronized AuditedRemoval asLine() {
    isLine = true;
    return this;
  }

  /** See {@link PositionsBefore#add}. */
  public synchronized void appliedAt(String group, long index) {
    before.add(group, index);
  }

  /** The call has its own outcome. */
  public synchronized void ended(Outcome outcome) {
    boolean unknown = outcome == Outcome.OUTCOME_UNKNOWN;
    if (settled || unknown && doubted) {
      return;
    }
    doubted = unknown;
    settled = !unknown;
    boolean refused = !MAY_HAVE_REMOVED.contains(outcome);
    log.add(
        new AuditEvent(user, client, action, details, outcome.token(), refused, before.toString()));
  }

  /** A line that has no outcome when its transaction succeeds is in the branch that was skipped. */
  public synchronized void requestEnded(Outcome outcome) {
    if (isLine && outcome == Outcome.OK) {
      settled = true;
    } else {
      ended(outcome);
    }
  }
}
