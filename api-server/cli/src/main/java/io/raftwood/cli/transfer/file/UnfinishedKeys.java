package io.raftwood.cli.transfer.file;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.cluster.ImportCounts;
import io.raftwood.cli.transfer.cluster.ImportProbe;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.cli.transfer.state.StateLock;
import io.raftwood.cli.transfer.state.TransferState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The notes of large objects that imports have begun, by which a later run tells such a part from a
 * key that it must keep. They have a file of their own, since operators delete the checkpoint to
 * start over. Imports share that file, and lock it for each change. An import also holds a lock for
 * the key that it is writing, which tells its note from that of an interrupted one. Methods throw
 * {@link CommandFailedException}. Not thread-safe.
 */
final class UnfinishedKeys implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final int PAUSES_MAX = 3000;

  private final TransferState state;
  private final Supplier<String> clusterId;

  /** The label of each key, by cluster, database and name, as last read. */
  private JSONObject notes;

  private Optional<StateLock> claim = Optional.empty();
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

  /**
   * Keeps other imports away from {@code key} until the next claim, or {@link #close}.
   *
   * @return whether an interrupted import has left it incomplete
   */
  boolean claim(ImportItem.OfKey key) {
    close();
    claim = StateLock.tryOn(StateLock.beside(state.file(), idOf(key)));
    if (claim.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "another import is writing " + key.label() + ": run this one again when that has ended");
    }
    notes = state.load();
    return has(key);
  }

  /**
   * Notes {@code key}, which is claimed, unless {@code firstPiece} is known to have written
   * nothing.
   */
  ImportCounts begin(ImportItem.OfKey key, Supplier<ImportCounts> firstPiece) {
    change(all -> all.put(idOf(key), key.label()));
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
      change(all -> all.remove(idOf(key)));
    }
  }

  private void change(Consumer<JSONObject> edit) {
    StateLock lock = lock();
    try (lock) {
      notes = state.load();
      edit.accept(notes);
      state.saveDurably(notes);
      if (notes.isEmpty()) {
        state.delete();
      }
    }
  }

  private StateLock lock() {
    for (int pauses = 0; pauses < PAUSES_MAX; pauses++) {
      Optional<StateLock> lock = StateLock.tryOn(state.file());
      if (lock.isPresent()) {
        return lock.get();
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
    throw new CommandFailedException(ExitCode.FAILED, "another import is using " + state.file());
  }

  /** Gives up the claim, if there is one. */
  @Override
  public void close() {
    claim.ifPresent(StateLock::close);
    claim = Optional.empty();
  }

  /** A warning for each noted key of the cluster. */
  List<String> warnings() {
    return notes.keySet().stream()
        .filter(id -> id.startsWith(cluster()))
        .map(id ->
            "raftwood: warning: %s is incomplete, according to %s: importing that key replaces it"
                .formatted(notes.get(id), state.file()))
        .toList();
  }
}
