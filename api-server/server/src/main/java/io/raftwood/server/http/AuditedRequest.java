package io.raftwood.server.http;

import io.raftwood.server.client.AuditEvent;
import io.raftwood.server.client.AuditLog;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.PercentCode;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Route;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;

/**
 * An admin's request to change something or to copy the data, for the {@link AuditLog}. Confined to
 * its I/O thread.
 */
final class AuditedRequest {
  /** Any other parameter may be a secret, if only by a client's mistake. */
  static final List<String> PARAMETERS =
      List.of(
          ("name roles databases channels rule node by http raft before group groups voters slot"
                  + " database db limit policy epoch logger level revision pins hash-tags family"
                  + " millis force end-history index time backup lost zones unused to")
              .split(" ", 0));

  /** These change nothing, but open a view from which all data can be read. */
  private static final Set<String> COPIES = Set.of("admin/backup/open", "admin/backup/replay");

  /** A change of several steps may have taken some before it ends like this. */
  private static final Set<Outcome> MAY_HAVE_CHANGED =
      Set.of(
          Outcome.OK,
          Outcome.OUTCOME_UNKNOWN,
          Outcome.INTERNAL_FAULT,
          Outcome.NO_QUORUM,
          Outcome.OVERLOADED,
          Outcome.DISK_FULL);

  private final AuditLog log;
  private final String action;
  private final RawQuery query;
  private final InetSocketAddress client;
  private String user = "";
  private boolean admitted;
  private boolean logged;

  AuditedRequest(AuditLog log, Route route, RawQuery query, InetSocketAddress client) {
    this.log = log;
    this.action = route.operation();
    this.query = query;
    this.client = client;
  }

  static boolean covers(Route route) {
    return (route.changes() || COPIES.contains(route.operation()))
        && route.access().isAdministrative();
  }

  void judged(String provedUser, Outcome verdict) {
    user = provedUser;
    admitted = verdict == Outcome.OK;
  }

  /** Only the first call counts. */
  void ended(Outcome outcome) {
    if (logged) {
      return;
    }
    logged = true;
    StringBuilder details = new StringBuilder();
    for (String name : PARAMETERS) {
      query
          .first(name)
          .ifPresent(
              raw -> details.append(AuditEvent.field(name, PercentCode.decodeLeniently(raw))));
    }
    boolean refused = !admitted || !MAY_HAVE_CHANGED.contains(outcome);
    log.add(new AuditEvent(user, client, action, details.toString(), outcome.token(), refused, ""));
  }
}
