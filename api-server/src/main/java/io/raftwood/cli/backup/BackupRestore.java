package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Plural;
import java.io.IOException;
import java.io.PrintWriter;
import java.security.MessageDigest;
import java.util.List;
import java.util.Locale;

/** {@code raftwood backup restore}. For one thread. */
final class BackupRestore {
  private static final int ID_BYTES = 16;
  private static final Bytes NOTHING = Bytes.of('\n');

  private final CommandSession session;
  private final TransferProgress pace;
  private final PrintWriter out;
  private final KindConflicts conflicts = new KindConflicts();
  private long written;
  private long kept;
  private long expired;
  private long refused;

  BackupRestore(CommandSession session, TransferProgress pace, PrintWriter out) {
    this.session = session;
    this.pace = pace;
    this.out = out;
  }

  /** Reads every byte of a backup; its manifest. */
  static Manifest verify(BackupReader reader, TransferProgress pace) throws IOException {
    Manifest manifest = reader.manifest();
    pace.expect(reader.size());
    for (Manifest.Part part : manifest.parts()) {
      reader.read(part, (payload, items) -> pace.passed("verifying", payload.length() + 4L, items));
    }
    return manifest;
  }

  /** Puts a backup that is verified into the cluster; the exit code. */
  int run(BackupReader reader, Manifest manifest) throws IOException {
    ClusterSummary cluster = ClusterSummary.ask(session);
    String id = id(manifest, cluster);
    session.send(
        request("begin", id)
            .with("revision", manifest.highest("revision"))
            .with("clock", manifest.highest("clockMillis"))
            .with("hash-tags", String.valueOf(manifest.hashTags()))
            .withBody(NOTHING));
    pace.expect(reader.size());
    for (Manifest.Part part : manifest.parts()) {
      reader.read(part, (payload, items) -> put(id, part, payload, items));
    }
    session.send(request("end", id).withBody(NOTHING));
    report(cluster);
    if (refused > 0) {
      throw incomplete(conflicts.find(reader, manifest));
    }
    requireAllSlots(manifest);
    return ExitCode.OK;
  }

  /** An older command does not notice that a group splits while it saves. */
  static void requireAllSlots(Manifest manifest) {
    if (manifest.missingSlots() > 0) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "the backup lacks the data of "
              + Plural.of(manifest.missingSlots(), "slot")
              + ": an older version of this command saved it while a group split");
    }
  }

  /** The same for the same backup and cluster, so that a restore that was cut off can go on. */
  private static String id(Manifest manifest, ClusterSummary cluster) {
    MessageDigest digest = BackupFile.sha256();
    digest.update(manifest.encode().unsafeArray());
    digest.update(Bytes.utf8(cluster.id()).unsafeArray());
    return Bytes.wrap(digest.digest()).slice(0, ID_BYTES).toHex();
  }

  private static ApiRequest request(String call, String id) {
    return ApiRequest.read("/admin/restore/" + call, ClusterSummary.CLUSTER).with("id", id);
  }

  private void put(String id, Manifest.Part part, Bytes payload, int items) {
    ApiRequest request = request("put", id).with("family", part.family()).withBody(payload);
    JSONObject counts = JSON.parseObject(session.send(request).body().toUtf8());
    written += counts.getLongValue("written");
    kept += counts.getLongValue("kept");
    expired += counts.getLongValue("expired");
    refused += counts.getLongValue("refused");
    if (part.hasRecords() && counts.getLongValue("refused") > 0) {
      conflicts.suspect(payload);
    }
    pace.passed(part.content() + " of " + part.group(), payload.length() + 4L, items);
  }

  private void report(ClusterSummary cluster) {
    pace.end();
    out.printf(
        Locale.ROOT,
        "restored into cluster %s: %d written, %d there already, %d expired, %.1f s%n",
        cluster.id(),
        written,
        kept,
        expired,
        pace.seconds());
    out.flush();
  }

  private CommandFailedException incomplete(List<String> tables) {
    return new CommandFailedException(
        ExitCode.FAILED,
        refused
            + " items were not restored: "
            + (tables.isEmpty()
                ? "a client created a table or tree of the same name during the restore"
                : "groups of the backup that are merged here have tables of the same name but different"
                    + " kinds. A new cluster with the slot ranges of the backup takes them all\n  "
                    + String.join("\n  ", tables)));
  }
}
