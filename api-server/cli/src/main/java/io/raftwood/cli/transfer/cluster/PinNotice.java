package io.raftwood.cli.transfer.cluster;

import io.raftwood.cli.backup.DatabaseLimits;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.server.response.DatabasesResponse.Database;

/** Says that an import will fill a single group, before it writes {@code database}. */
public record PinNotice(CommandSession session, int database) {
  /** Warns if the database is pinned to one of several groups; once in a session. */
  public void give() {
    if (database != 0 && session.isFirst(this)) {
      new DatabaseLimits(session)
          .listing().databases().stream()
              .filter(one -> one.database() == database && one.pinned() && hasSeveralGroups())
              .forEach(this::warn);
    }
  }

  private boolean hasSeveralGroups() {
    return session.status().cluster().groups().stream().anyMatch(group -> group.firstSlot() > 0);
  }

  private void warn(Database pinned) {
    String advice =
        ". To spread it, run 'raftwood admin databases unpin %d' while it is empty"
            .formatted(database);
    session.warn(
        "raftwood: database %d is pinned, so its import will fill one group, %s%s"
            .formatted(
                database, pinned.group().orElseThrow(), pinned.groups().isEmpty() ? advice : ""));
  }
}
