package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Gaps;
import io.raftwood.client.transport.Retry;
import io.raftwood.level.Feature;
import io.raftwood.server.response.UserResponse;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Option;

/** The option that puts the users into a backup, and their way into its manifest and back. */
final class SavedUsers {
  private static final String PASSWORDS = "passwords";

  @Option(
      names = "--with-users",
      defaultValue = "${env:RAFTWOOD_BACKUP_WITH_USERS:-false}",
      description =
          "Save the users' password hashes too (or RAFTWOOD_BACKUP_WITH_USERS=true), so that a restore"
              + " brings the users back. Keep such a file secret.")
  private boolean withPasswords;

  void save(CommandSession session, JSONObject manifest) {
    // Before level 10 only admins take backups, and a node may lack the path for the others.
    String path =
        session.status().featureLevel() < Feature.BACKUP_ROLE.level()
            ? "/admin/users"
            : "/admin/backup/users";
    manifest.put(
        "users", JSON.parseArray(session.send(ApiRequest.read(path, Target.CLUSTER)).text()));
    if (withPasswords) {
      Bytes users =
          session
              .send(ApiRequest.post("/admin/backup/passwords", Target.CLUSTER, Retry.SEQUENTIAL))
              .body();
      manifest.put(PASSWORDS, users.toHex());
    }
  }

  /**
   * Adds those that the cluster lacks, if the backup has their passwords, and prints who they are.
   */
  static void restore(CommandSession session, JSONObject manifest, PrintWriter out, Gaps gaps) {
    if (!manifest.containsKey(PASSWORDS)) {
      return;
    }
    List<String> before = present(session).stream().map(UserResponse::name).toList();
    try {
      session.send(
          ApiRequest.post("/admin/restore/users", Target.CLUSTER, Retry.SEQUENTIAL)
              .withBody(Bytes.fromHex(manifest.getString(PASSWORDS))));
    } catch (CommandFailedException e) {
      if (e.exitCode() == ExitCode.UNAVAILABLE) {
        throw e;
      }
      gaps.add("users: " + e.reason());
    }
    for (UserResponse user : present(session)) {
      out.println(
          before.contains(user.name())
              ? "kept this cluster's user " + user.name() + ", with its password and rights"
              : "added the user " + user.name() + ": " + String.join(",", user.rights().roles()));
    }
  }

  /** The cluster's users. */
  static List<UserResponse> present(CommandSession session) {
    String listing = session.send(ApiRequest.read("/admin/users", Target.CLUSTER)).text();
    return ResponseBody.list(listing, UserResponse.class);
  }

  /** {@code manifest} as it may be shown. */
  static Manifest concealed(Manifest manifest) {
    JSONObject json = new JSONObject(manifest.json());
    json.replace(PASSWORDS, true);
    return new Manifest(json, manifest.parts());
  }
}
