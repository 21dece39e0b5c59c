package io.raftwood.cli.backup;

import io.raftwood.cli.client.ApiRefusals;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;

/** The error messages for rejected backup, export, restore and import requests. */
public final class BackupRefusals implements ApiRefusals {
  /** The {@code Error} of a view that was closed. */
  static final String NO_SUCH_VIEW = "no-such-view";

  /** The {@code Error} of a restore that is not in progress in some group. */
  static final String NO_SUCH_RESTORE = "no-such-restore";

  @Override
  public CommandFailedException of(ApiRequest request, ApiResponse reply) {
    String token = reply.errorToken();
    return new CommandFailedException(
        ExitCode.FAILED, token, request.target().text() + ": " + text(request, reply, token));
  }

  private static String text(ApiRequest request, ApiResponse reply, String token) {
    switch (token) {
      case "not-empty":
        return "it is not empty, or another restore is in progress: a backup can only be"
            + " restored into a new cluster; nothing was changed";
      case "change-refused":
        if (SavedSettings.isChange(request)) {
          return reply.error();
        }
        return "it cannot take over the backup's setting for hash tags now ("
            + reply.error()
            + "); run the restore again when that is resolved";
      case NO_SUCH_RESTORE:
        return "the restore is no longer in progress; run it again";
      case "no-such-tree":
        return "there is no tree of that name; a line of kind tree must come before its entries";
      case "level-too-low":
        return "not available until the whole cluster is upgraded (" + reply.error() + ")";
      case "unknown-path":
        return ApiRefusals.unknownPath(request, reply);
      default:
        return ApiRefusals.unexplained(request, reply);
    }
  }
}
