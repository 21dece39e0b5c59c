package io.raftwood.cli.transfer.cluster;

import io.raftwood.cli.backup.DatabaseLimits;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.server.response.DatabasesResponse.Database;
import java.util.HashSet;
import java.util.Set;

/** Says that an import will fill a single group, before it writes a database. Not thread-safe. */
public final class PinNotice {
  private final CommandSession session;
  private final Set<Integer> known = new HashSet<>();

  public PinNotice(CommandSession session) {
    this.session = session;
  }

  /** Warns if {@code database} is pinned to one of several groups; once for each database. */
  public void before(int database) {
    if (database != 0 && known.add(database)) {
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
            .formatted(pinned.database());
    session.warn(
        "raftwood: database %d is pinned, so its import will fill one group, %s%s"
            .formatted(
                pinned.database(),
                pinned.group().orElseThrow(),
                pinned.groups().isEmpty() ? advice : ""));
  }
}
