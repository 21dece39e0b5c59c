package io.raftwood.cli.backup;

import io.raftwood.backup.BackupStatus;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.client.transport.Retry;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.Units;
import io.raftwood.server.response.BackupStatusResponse;
import java.io.PrintWriter;
import java.time.Duration;

/** The requests for a cluster's {@link BackupStatus}. */
record BackupSchedule(CommandSession session) {
  static final ApiRequest STATUS = ApiRequest.read("/admin/backup/status", Target.CLUSTER);
  static final ApiRequest COMPLETE =
      ApiRequest.post("/admin/backup/complete", Target.CLUSTER, Retry.SEQUENTIAL);

  static ApiRequest expect(String maxAge) {
    Duration age;
    try {
      age = Units.parseDuration(maxAge);
    } catch (ConfigException e) {
      throw CommandFailedException.usage("maximum age '" + maxAge + "': " + e.getMessage());
    }
    if (age.compareTo(BackupStatus.LONGEST_AGE) > 0) {
      throw CommandFailedException.usage(
          "maximum age: at most " + BackupStatus.LONGEST_AGE.toDays() + "d");
    }
    return ApiRequest.post("/admin/backup/expect", Target.CLUSTER, Retry.SEQUENTIAL)
        .with("millis", age.toMillis());
  }

  /** Only warns of a failure: a backup is good even if the cluster is too old to record it. */
  void report(ApiRequest update) {
    try {
      session.send(update);
    } catch (CommandFailedException e) {
      session.warn("raftwood: warning: could not update the backup status: " + e.reason());
    }
  }

  /** Prints the status after {@code request}, and returns whether a backup is overdue. */
  boolean print(ApiRequest request, PrintWriter out) {
    var status = ResponseBody.read(session.send(request).text(), BackupStatusResponse.class);
    boolean overdue = status.overdue();
    out.println("last complete: " + status.completed().orElse("never"));
    out.println(
        (overdue ? "overdue since: " : "next due by:   ")
            + status.due().orElse("none is expected"));
    out.flush();
    return overdue;
  }
}
