package io.raftwood.server.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.membership.healing.Healer;
import io.raftwood.server.client.AuditEvent;
import io.raftwood.server.client.AuditLog;
import java.util.List;
import java.util.stream.Collectors;

/** Writes what healing does to the audit log. */
public final class HealingAudit implements Healer.Audit {
  @Override
  public void healed(String node, List<GroupPreference> moves, boolean certain) {
    String voters =
        moves.stream()
            .map(move -> field(move.group(), String.join(",", move.voters())))
            .collect(Collectors.joining());
    AuditLog.addOwn("heal", field("node", node) + voters, certain ? "ok" : "outcome-unknown");
  }

  @Override
  public void held(String node, String reason) {
    AuditLog.addOwn(
        "heal", field("node", node) + field("reason", reason.replace(' ', '_')), "held");
  }

  private static String field(String name, String value) {
    return AuditEvent.field(name, Bytes.utf8(value));
  }
}
