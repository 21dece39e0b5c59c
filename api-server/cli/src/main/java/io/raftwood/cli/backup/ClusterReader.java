package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A point-in-time reader of a whole cluster, which reads each slot once. Methods throw {@link
 * CommandFailedException}. Not thread-safe.
 */
public final class ClusterReader {
  private static final int LOSSES_MAX = 2;

  /** The cluster map lists the new half of a split only once that has a leader. */
  private static final int SPLIT_WAITS_MAX = 60;

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final CommandSession session;
  private final ClusterSummary cluster;

  /** The point-in-time views; if empty, each group's view is opened when the group is read. */
  private final Optional<OpenBackup> backup;

  private ClusterReader(
      CommandSession session, ClusterSummary cluster, Optional<OpenBackup> backup) {
    this.session = session;
    this.cluster = cluster;
    this.backup = backup;
  }

  /** Reads all groups. Each call starts over. */
  @FunctionalInterface
  public interface ClusterTask {
    void run(ClusterReader reader) throws IOException;
  }

  /** Reads one group. If a node fails, it is called again with the next. */
  @FunctionalInterface
  public interface GroupTask {
    void run(String node, GroupReader reader) throws IOException;
  }

  /** Thrown when a view's slots differ from those in the cluster map. */
  private static final class SplitException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SplitException(String group) {
      super(group + " is being split");
    }
  }

  /** Runs {@code task}, and again if a group turns out to have split, or loses all its views. */
  public static void run(CommandSession session, ClusterTask task) throws IOException {
    int losses = 0;
    int waits = 0;
    while (true) {
      try {
        runOnce(session, task);
        return;
      } catch (ViewsLostException e) {
        startOver(session, e.getMessage(), ++losses <= LOSSES_MAX);
      } catch (SplitException e) {
        startOver(session, e.getMessage(), ++waits <= SPLIT_WAITS_MAX);
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }
  }

  /** Reads one group as it is now. */
  static void readNow(
      CommandSession session, ClusterSummary cluster, ClusterSummary.Group group, GroupTask task)
      throws IOException {
    try {
      new ClusterReader(session, cluster, Optional.empty()).read(group, task);
    } catch (SplitException e) {
      throw new CommandFailedException(ExitCode.UNAVAILABLE, e.getMessage());
    }
  }

  /** The texts of the cluster's libraries. */
  public static List<Bytes> libraries(CommandSession session) {
    ClusterSummary cluster = ClusterSummary.ask(session);
    List<Bytes> texts = new ArrayList<>();
    try {
      readNow(
          session,
          cluster,
          cluster.groups().get(0),
          (node, reader) -> texts.addAll(reader.libraries()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return texts;
  }

  /** What a task throws to be run again, on new views. */
  public static RuntimeException startingOver(String why) {
    return new ViewsLostException(why);
  }

  private static void startOver(CommandSession session, String why, boolean allowed) {
    if (!allowed) {
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE, why + "; see 'raftwood admin status', and run the command again");
    }
    session.warn("raftwood: " + why + "; starting over");
    TransferProgress.pause(PAUSE.toNanos());
  }

  private static void runOnce(CommandSession session, ClusterTask task) throws IOException {
    ClusterSummary cluster = ClusterSummary.ask(session);
    if (cluster.groups().size() <= 1) {
      task.run(new ClusterReader(session, cluster, Optional.empty()));
      return;
    }
    try (OpenBackup backup = new OpenBackup(session, cluster)) {
      backup.open();
      for (ClusterSummary.Group group : cluster.groups()) {
        backup.viewsOf(group.name()).values().forEach(view -> requireSlots(group, view));
      }
      task.run(new ClusterReader(session, cluster, Optional.of(backup)));
    }
  }

  private static void requireSlots(ClusterSummary.Group group, JSONObject view) {
    if (!ClusterSummary.slotsOf(view).equals(group.slots())) {
      throw new SplitException(group.name());
    }
  }

  /** The groups to read, and their nodes. */
  public ClusterSummary cluster() {
    return cluster;
  }

  /** Runs {@code task} on one node after another, until one can be read to the end. */
  public void read(ClusterSummary.Group group, GroupTask task) throws IOException {
    CommandFailedException last =
        new CommandFailedException(ExitCode.UNAVAILABLE, group.name() + " has no voters");
    boolean lost = backup.isPresent();
    for (String node : group.hosts()) {
      try {
        if (readOn(node, group, task)) {
          return;
        }
      } catch (CommandFailedException e) {
        if (e.exitCode() == ExitCode.USAGE) {
          throw e;
        }
        session.warn("raftwood: " + group.name() + " on " + node + ": " + e.reason());
        lost |= e.token().equals(BackupRefusals.NO_SUCH_VIEW);
        last = e;
      }
    }
    throw lost ? new ViewsLostException("all views of " + group.name() + " are lost") : last;
  }

  private boolean readOn(String node, ClusterSummary.Group group, GroupTask task)
      throws IOException {
    String endpoint = cluster.addresses().get(node);
    if (backup.isEmpty()) {
      try (GroupReader reader = GroupReader.open(session, endpoint, group.name())) {
        requireSlots(group, reader.view());
        task.run(node, reader);
        return true;
      }
    }
    JSONObject view = backup.get().viewsOf(group.name()).get(endpoint);
    if (view == null) {
      return false;
    }
    task.run(node, new GroupReader(session, endpoint, view));
    backup.get().end(group.name());
    return true;
  }
}
