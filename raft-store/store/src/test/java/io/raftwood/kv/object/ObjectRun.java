package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Changes of objects on a tablet of its own, one command a batch. */
final class ObjectRun {
  final InMemoryTablet tablet = new InMemoryTablet("g");
  private final KvMachine machine = new KvMachine();
  long clock = 1_700_000_000_000L;
  long revision;

  /** Does something within a command. */
  <T> T apply(Function<ApplyContext, T> change) {
    revision++;
    StorageBatch batch = tablet.newBatch();
    T result = change.apply(new ApplyContext(batch, revision, clock, Feature.OBJECTS.level()));
    tablet.commit(batch);
    return result;
  }

  /** Carries out a command of HTTP or of the leader. */
  KvResult apply(KvCommand command) {
    return KvResultCodec.decode(
        apply(context -> machine.apply(context, KvCommandCodec.encode(command))));
  }

  void put(Bytes key) {
    apply(new KvCommand.Put(RecordId.key(key), Bytes.utf8("v"), 0, 0));
  }

  Optional<FoundObject> find(Bytes name) {
    return FoundObject.find(new QueryContext(tablet, clock, Feature.OBJECTS.level()), name);
  }

  /** Writes a row as no command would. */
  void plant(Bytes key, Bytes value) {
    StorageBatch batch = tablet.newBatch();
    batch.put(key, value);
    tablet.commit(batch);
  }

  Map<Bytes, Bytes> rows() {
    Map<Bytes, Bytes> rows = new TreeMap<>();
    try (StorageCursor cursor = tablet.scan(KeyRange.ALL)) {
      while (cursor.next()) {
        rows.put(cursor.key(), cursor.value());
      }
    }
    return rows;
  }
}
