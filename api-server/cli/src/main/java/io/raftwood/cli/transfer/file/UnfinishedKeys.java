package io.raftwood.cli.transfer.file;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.cluster.ImportCounts;
import io.raftwood.cli.transfer.cluster.ImportProbe;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.cli.transfer.state.TransferState;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * The notes of large objects that imports have begun, by which a later run tells such a part from a
 * key that it must keep. They have a file of their own, since operators delete the checkpoint to
 * start over. Methods throw {@link CommandFailedException}. Not thread-safe.
 */
final class UnfinishedKeys {
  private final TransferState state;
  private final Supplier<String> clusterId;

  /** The label of each key, by cluster, database and name. */
  private final JSONObject notes;

  private String knownCluster = "";

  UnfinishedKeys(Path checkpoint, Supplier<String> clusterId) {
    this.state = new TransferState(Path.of(checkpoint + ".key"));
    this.clusterId = clusterId;
    this.notes = state.load();
  }

  private String cluster() {
    if (knownCluster.isEmpty()) {
      knownCluster = clusterId.get();
    }
    return knownCluster + ":";
  }

  private String idOf(ImportItem item) {
    return cluster() + ImportProbe.of(item).text();
  }

  boolean has(ImportItem item) {
    return !notes.isEmpty() && item instanceof ImportItem.OfKey && notes.containsKey(idOf(item));
  }

  /** Notes {@code key} unless {@code firstPiece} is known to have written nothing. */
  ImportCounts begin(ImportItem.OfKey key, Supplier<ImportCounts> firstPiece) {
    notes.put(idOf(key), key.label());
    state.saveDurably(notes);
    ImportCounts outcome;
    try {
      outcome = firstPiece.get();
    } catch (CommandFailedException e) {
      if (e.exitCode() != ExitCode.UNKNOWN) {
        forget(key);
      }
      throw e;
    }
    if (outcome.written() == 0) {
      forget(key);
    }
    return outcome;
  }

  /** Durably: if a power loss brought the note back, a complete key would be removed. */
  void forget(ImportItem key) {
    if (has(key)) {
      notes.remove(idOf(key));
      state.saveDurably(notes);
      if (notes.isEmpty()) {
        state.delete();
      }
    }
  }

  /** A warning for each noted key of the cluster. */
  List<String> warnings() {
    return notes.keySet().stream()
        .filter(id -> id.startsWith(cluster()))
        .map(
            id ->
                "raftwood: warning: %s is incomplete, according to %s: importing that key replaces it"
                    .formatted(notes.get(id), state.file()))
        .toList();
  }
}
