package io.raftwood.cli.transfer.follow;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.follow.changes.ClusterCalls;
import io.raftwood.cli.transfer.follow.changes.FollowDirectory;
import io.raftwood.cli.transfer.follow.changes.FollowScope;
import io.raftwood.cli.transfer.follow.changes.GroupCheckpoints;
import io.raftwood.cli.transfer.follow.changes.StreamPosition;
import io.raftwood.cli.transfer.state.TransferState;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What {@code import --follow} keeps between its runs. Only the history and the module are for
 * other threads.
 */
final class FollowState {
  private static final String ID = "id";
  private static final String WHAT = "what";
  private static final String PHASE = "phase";
  private static final String OFFSET = "offset";
  private static final String SNAPSHOT = "snapshot";
  private static final String DATABASE = "database";
  private static final String INCOMPLETE = "incomplete";
  private static final String LIBRARIES = "libraries";
  private static final String LIBRARIES_OFFSET = "librariesOffset";

  /** The names are stored. */
  enum Phase {
    NEW,
    COPYING,
    FOLLOWING,
    RELEASING,
    DISCARDING
  }

  private final TransferState file;
  private final TransferState history;
  private final JsonModule module;
  private final JSONObject json;

  /** Loads the state, which must be of the cluster and keys that {@code what} names. */
  FollowState(FollowDirectory directory, String what) {
    file = new TransferState(directory.state());
    history = new TransferState(directory.path().resolve("history"));
    module = new JsonModule(new TransferState(directory.path().resolve("module")));
    json = file.load();
    json.putIfAbsent(ID, Long.toHexString(new SecureRandom().nextLong()));
    json.putIfAbsent(PHASE, Phase.NEW.name());
    json.putIfAbsent(WHAT, what);
    // An upper bound, for the state of version 1.1.0.
    json.putIfAbsent(SNAPSHOT, json.getLongValue(OFFSET));
    if (!what.equals(json.getString(WHAT))) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          directory.path()
              + " belongs to another cluster, choice of databases or --match: repeat those, or give another --state");
    }
  }

  String id() {
    return json.getString(ID);
  }

  Phase phase() {
    return Phase.valueOf(json.getString(PHASE));
  }

  void enter(Phase phase) {
    json.put(PHASE, phase.name());
    save();
  }

  /** All groups have the changes before it; some may have more. */
  StreamPosition position() {
    return new StreamPosition(json.getLongValue(OFFSET), json.getIntValue(DATABASE));
  }

  long snapshotOffset() {
    return json.getLongValue(SNAPSHOT);
  }

  void beginAt(long snapshotOffset) {
    json.put(SNAPSHOT, snapshotOffset);
    advanceTo(new StreamPosition(snapshotOffset, 0));
  }

  void advanceTo(StreamPosition position) {
    json.putAll(Map.of(OFFSET, position.offset(), DATABASE, position.database()));
  }

  JsonModule module() {
    return module;
  }

  /** Whether following was ended by force. */
  boolean isIncomplete() {
    return json.getBooleanValue(INCOMPLETE);
  }

  void markIncomplete() {
    json.put(INCOMPLETE, true);
  }

  /** The names of the libraries that the import has brought. */
  List<String> libraries() {
    return json.containsKey(LIBRARIES) ? json.getList(LIBRARIES, String.class) : List.of();
  }

  void noteLibrary(String name, boolean brought) {
    Set<String> names = new TreeSet<>(libraries());
    if (brought ? names.add(name) : names.remove(name)) {
      json.put(LIBRARIES, new JSONArray(names));
      save();
    }
  }

  /** The offset after the last change of libraries that was applied. */
  long librariesOffset() {
    return json.getLongValue(LIBRARIES_OFFSET);
  }

  void librariesAt(long offset) {
    json.put(LIBRARIES_OFFSET, offset);
    save();
  }

  GroupCheckpoints checkpoints(ClusterCalls cluster, FollowScope scope) {
    GroupCheckpoints checkpoints = new GroupCheckpoints(cluster, scope, id(), json);
    save();
    return checkpoints;
  }

  String history() {
    return history.load().getOrDefault(ID, "?").toString();
  }

  void saveHistory(String id) {
    history.saveDurably(JSONObject.of(ID, id));
  }

  void save() {
    file.saveDurably(json);
  }
}
