package io.raftwood.cli.backup;

import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.util.Set;
import java.util.TreeSet;

/** {@code raftwood backup abort-restore}. */
final class RestoreAbort {
  /** The field of a view with the ID of the unfinished restore; empty if there is none. */
  static final String RESTORE = "restore";

  private RestoreAbort() {}

  /** Ends every restore that a group is marked with, and returns their number. */
  static int run(CommandSession session) {
    ClusterSummary cluster = ClusterSummary.ask(session);
    Set<String> ids = new TreeSet<>();
    cluster.groups().forEach(group -> ids.add(mark(session, cluster, group)));
    ids.remove("");
    ids.forEach(id -> end(session, id));
    return ids.size();
  }

  private static String mark(
      CommandSession session, ClusterSummary cluster, ClusterSummary.Group group) {
    CommandFailedException last =
        new CommandFailedException(ExitCode.UNAVAILABLE, group.name() + " has no voters");
    for (String node : group.hosts()) {
      String endpoint = cluster.addresses().get(node);
      try (GroupReader reader = GroupReader.open(session, endpoint, group.name())) {
        return reader.view().getString(RESTORE);
      } catch (CommandFailedException e) {
        last = e;
      }
    }
    throw last;
  }

  private static void end(CommandSession session, String id) {
    try {
      session.send(BackupRestore.request("end", id));
    } catch (CommandFailedException e) {
      // Expected if any group lacks the mark; the groups that had it have removed it.
      if (!e.token().equals(BackupRefusals.NO_SUCH_RESTORE)) {
        throw e;
      }
    }
  }
}
