package io.raftwood.cli.transfer.cluster;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.state.TransferState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The checkpoint of an import. It belongs to one input, cluster and set of options. An import
 * resumes only from its own checkpoint, and only if a sample of the imported data (the witnesses)
 * still exists, so that nothing is silently skipped. Methods throw {@link CommandFailedException}.
 * Not thread-safe.
 */
public final class ImportPosition {
  private static final String WITNESSES = "witnesses";
  private static final String GAPS = "gaps";
  private static final int WITNESSES_MAX = 64;

  private final CommandSession session;
  private final ImportSink sink;
  private final Optional<TransferState> state;
  private final Map<String, String> ofImport = new TreeMap<>();
  private final List<String> witnesses = new ArrayList<>();

  /**
   * Saves checkpoints in {@code state}, if present.
   *
   * @param session with the target cluster
   * @param from identifies the source, or the part of a file, across runs
   */
  public ImportPosition(
      CommandSession session, ImportSink sink, Optional<Path> state, String from) {
    this.session = session;
    this.sink = sink;
    this.state = state.map(TransferState::new);
    if (state.isPresent()) {
      ofImport.put("into", ClusterSummary.ask(session).id());
      ofImport.put("overwrite", sink.rule().parameter);
      ofImport.put("from", from);
    }
  }

  /** The checkpoint of an earlier run of this import; empty if there is none to resume from. */
  public JSONObject begun() {
    JSONObject begun = state.map(TransferState::load).orElseGet(JSONObject::new);
    boolean same =
        ofImport.entrySet().stream()
            .allMatch(one -> one.getValue().equals(begun.getString(one.getKey())));
    if (begun.isEmpty() || same && !texts(begun, WITNESSES).isEmpty()) {
      return begun;
    }
    beginAnew(
        same
            ? "expiring keys, which cannot be verified"
            : "another cluster, source or import mode");
    return new JSONObject();
  }

  private static List<String> texts(JSONObject begun, String name) {
    List<String> kept = begun.getList(name, String.class);
    return kept == null ? List.of() : kept;
  }

  /** Warns that the checkpoint is ignored because it belongs to {@code what}. */
  public void beginAnew(String what) {
    session.warn("raftwood: " + file() + " belongs to " + what + ": importing from the beginning");
  }

  /**
   * Resumes from {@code begun}, after verifying its witnesses.
   *
   * @param done describes the data that is skipped, for messages
   */
  public void goOn(JSONObject begun, String done) {
    witnesses.addAll(texts(begun, WITNESSES));
    Optional<String> denied = ImportProbe.denied(session, witnesses);
    if (denied.isPresent()) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "%s says that %s imported, but a spot check of the cluster returned %s;"
                  .formatted(file(), done, denied.get())
              + " nothing was imported: delete that file to import from the beginning");
    }
    sink.count(ImportCounts.of(begun));
    sink.gaps().addAll(texts(begun, GAPS));
    session.warn("raftwood: " + done + " already imported, according to " + file() + "; resuming");
  }

  public String file() {
    return state.map(kept -> kept.file().toString()).orElse("");
  }

  /** Saves {@code position}, and runs {@code saved}, once all that the sink has got is stored. */
  public void reached(JSONObject position, Runnable saved) {
    Optional<String> witness = sink.witness();
    sink.whenStored(() -> {
      save(position, witness);
      saved.run();
    });
  }

  private void save(JSONObject position, Optional<String> witness) {
    witness.filter(one -> !witnesses.contains(one)).ifPresent(witnesses::add);
    if (witnesses.size() > WITNESSES_MAX) {
      // Drops every second witness, so that the rest stay spread over the imported data.
      for (int i = witnesses.size() - 2; i >= 0; i -= 2) {
        witnesses.remove(i);
      }
    }
    position.putAll(ofImport);
    position.put(WITNESSES, witnesses);
    position.put(GAPS, sink.gaps().list());
    sink.counts().keepIn(position);
    state.ifPresent(kept -> kept.save(position));
  }

  /** Deletes the checkpoint of the finished import. */
  public void done() {
    state.ifPresent(TransferState::delete);
  }
}
