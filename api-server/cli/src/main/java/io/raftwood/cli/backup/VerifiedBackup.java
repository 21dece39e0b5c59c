package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Target;
import io.raftwood.client.transport.Retry;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A backup whose every byte was checked, for an import. Not thread-safe. */
public final class VerifiedBackup {
  private final BackupReader reader;
  private final Manifest manifest;

  /**
   * Reads all of {@code content}, which its owner closes.
   *
   * @throws io.raftwood.cli.command.CommandFailedException if it is corrupt or truncated
   */
  public VerifiedBackup(String name, FileChannel content, TransferProgress pace)
      throws IOException {
    reader = new BackupReader(Path.of(name), content);
    manifest = BackupRestore.verify(reader, pace);
  }

  /** Tells this backup from others: the manifest has the checksums of all parts. */
  public String digest() {
    return HexFormat.of().formatHex(BackupFile.sha256().digest(manifest.encode().unsafeArray()));
  }

  /** Whether only Redis' clients are known to have written its database 0. */
  public boolean isRedisAlone() {
    return manifest.redisAlone();
  }

  /** Gives each item to the consumer of its family, in file order. */
  public void forEachItem(Consumer<Bytes> records, Consumer<Bytes> trees, Consumer<Bytes> libraries)
      throws IOException {
    for (Manifest.Part part : manifest.parts()) {
      Consumer<Bytes> other = part.hasLibraries() ? libraries : trees;
      reader.read(
          part,
          (page, count) ->
              ArchivePage.decodeItems(page).forEach(part.hasRecords() ? records : other));
    }
  }

  public List<DatabaseLimits.Limit> limits() {
    return SavedSettings.limitsOf(manifest.json());
  }

  /** Has the cluster go on beyond the revisions of the backup's, if that is another one. */
  public void raiseRevisions(CommandSession session) {
    JSONObject saved = manifest.json().getJSONObject("cluster");
    if (saved == null || !ClusterSummary.ask(session).id().equals(saved.getString("id"))) {
      session.send(
          ApiRequest.post("/admin/import", Target.CLUSTER, Retry.SEQUENTIAL)
              .writing()
              .with("family", 1)
              .with("revision", manifest.highest("revision"))
              .withBody(ArchivePage.encodeItems(List.of())));
    }
  }

  /** Says if it lacks a part of the cluster's data. */
  public Optional<String> missingSlots() {
    return BackupRestore.missingSlots(manifest);
  }
}
