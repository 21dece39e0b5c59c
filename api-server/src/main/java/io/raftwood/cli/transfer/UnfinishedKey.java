package io.raftwood.cli.transfer;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The note of a large object that an import has begun, by which the next run tells that part from a
 * key that it must keep. It is a file of its own, since operators delete the checkpoint to start
 * over. Methods throw {@link CommandFailedException}.
 */
record UnfinishedKey(CommandSession session, TransferState state) {
  static UnfinishedKey beside(Path checkpoint, CommandSession session) {
    return new UnfinishedKey(session, new TransferState(Path.of(checkpoint + ".key")));
  }

  void note(ImportItem.OfKey key) {
    JSONObject note = JSONObject.of("into", ClusterSummary.ask(session).id(), "label", key.label());
    note.put("database", key.database());
    note.put("key", key.name().toHex());
    state.saveDurably(note);
  }

  /** Empties the note durably: if a power loss brought it back, a complete key would be removed. */
  void forget() {
    if (Files.exists(state.file())) {
      state.saveDurably(new JSONObject());
      state.delete();
    }
  }

  /** Removes the part that an earlier run has left in the cluster, if any. */
  void removeLeftover() {
    JSONObject note = state.load();
    if (note.isEmpty()) {
      return;
    }
    if (!ClusterSummary.ask(session).id().equals(note.getString("into"))) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          state.file()
              + " belongs to an unfinished import into another cluster: finish that, or give another --state");
    }
    new TargetKeys(session)
        .remove(note.getIntValue("database"), List.of(Bytes.fromHex(note.getString("key"))));
    forget();
    session.warn(
        "raftwood: removed what an earlier run left incomplete: " + note.getString("label"));
  }
}
