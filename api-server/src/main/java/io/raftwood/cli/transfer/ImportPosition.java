package io.raftwood.cli.transfer;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How far an import is. A position belongs to one import: of this input, into this cluster, with
 * these options. Another import does not go on from it, and this one only while what it brought is
 * still there, so that nothing is left out in silence. Methods throw {@link
 * CommandFailedException}. For one thread.
 */
final class ImportPosition {
  private static final String WITNESSES = "witnesses";
  private static final String REFUSED = "refused";
  private static final int WITNESSES_MAX = 64;

  private final CommandSession session;
  private final ImportSink sink;
  private final Optional<TransferState> state;
  private final Map<String, String> ofImport;
  private final List<String> witnesses = new ArrayList<>();

  /**
   * Kept in {@code state}, if anywhere.
   *
   * @param session with the target
   * @param sink takes what is imported there
   * @param ofImport what is the same each time that this import is run
   */
  ImportPosition(
      CommandSession session,
      ImportSink sink,
      Optional<TransferState> state,
      Map<String, String> ofImport) {
    this.session = session;
    this.sink = sink;
    this.state = state;
    this.ofImport = ofImport;
  }

  /** What an earlier run of this import has kept; empty if there is nothing to go on from. */
  JSONObject begun() {
    JSONObject begun = state.map(TransferState::load).orElseGet(JSONObject::new);
    boolean same =
        ofImport.entrySet().stream()
            .allMatch(one -> one.getValue().equals(begun.getString(one.getKey())));
    if (begun.isEmpty() || same && !witnesses(begun).isEmpty()) {
      return begun;
    }
    beginAnew(
        same
            ? "objects and expiring records, which cannot be verified"
            : "another cluster, source or import mode");
    return new JSONObject();
  }

  private static List<String> witnesses(JSONObject begun) {
    List<String> kept = begun.getList(WITNESSES, String.class);
    return kept == null ? List.of() : kept;
  }

  /** Says that what is kept does not count, since it is of {@code what}. */
  void beginAnew(String what) {
    session.warn("raftwood: " + file() + " belongs to " + what + ": importing from the beginning");
  }

  /**
   * Goes on from {@code begun}.
   *
   * @param done what need not be imported again, for people
   */
  void goOn(JSONObject begun, String done) {
    witnesses.addAll(witnesses(begun));
    Optional<String> denied = ImportProbe.denied(session, witnesses);
    if (denied.isPresent()) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "%s says that %s imported, but a spot check of the cluster returned %s;"
                  .formatted(file(), done, denied.get())
              + " nothing was imported: delete that file to import from the beginning");
    }
    sink.refusedBefore(begun.getLongValue(REFUSED));
    session.warn("raftwood: " + done + " already imported, according to " + file() + "; resuming");
  }

  private String file() {
    return state.map(kept -> kept.file().toString()).orElse("");
  }

  /** Keeps {@code position}, up to which all was brought. */
  void reached(JSONObject position) {
    sink.witness().filter(one -> !witnesses.contains(one)).ifPresent(witnesses::add);
    if (witnesses.size() > WITNESSES_MAX) {
      // Every second one: what is left is spread over all that was brought.
      for (int i = witnesses.size() - 2; i >= 0; i -= 2) {
        witnesses.remove(i);
      }
    }
    position.putAll(ofImport);
    position.put(WITNESSES, witnesses);
    position.put(REFUSED, sink.refused());
    state.ifPresent(kept -> kept.save(position));
  }

  /** All is in. */
  void done() {
    state.ifPresent(TransferState::delete);
  }
}
