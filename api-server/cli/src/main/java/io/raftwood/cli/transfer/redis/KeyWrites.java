package io.raftwood.cli.transfer.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.RequestWindow;
import io.raftwood.cli.transfer.cluster.DatabaseRoom;
import io.raftwood.cli.transfer.cluster.ImportRule;
import io.raftwood.cli.transfer.cluster.ImportSink;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.cli.transfer.item.ItemSink;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Writes keys into the cluster, so that none stays there in part. */
public final class KeyWrites extends KeyDestination {
  private final ImportSink sink;
  private final DatabaseRoom room;
  private final ItemSink guarded;
  private final boolean overwrite;

  /** Those of the keys in flight that another client has taken over. */
  private final Set<Bytes> taken = new HashSet<>();

  /** The refusals of the sink that the checkpoint has counted. */
  private long refused;

  public KeyWrites(CommandSession session, RedisPosition position, boolean overwrite) {
    super(
        session,
        position,
        overwrite ? "overwrite" : "keep",
        "The import is not complete. Run it again to resume.");
    this.sink =
        new ImportSink(session, ImportRule.of(overwrite), /* redisAlone= */ true)
            .forNewKeys(this::leaveOut);
    this.room = new DatabaseRoom(session, target);
    this.guarded = room.guard(sink);
    this.overwrite = overwrite;
  }

  private void leaveOut(ImportItem item) {
    if (item instanceof ImportItem.OfKey key && position.isWaiting(key.name())) {
      taken.add(key.name());
      position.leftOut(
          key.name(), "another client changed the key in the cluster during the import");
    }
  }

  /**
   * A lookup waits for all that is committed. Begun before a send, it runs beside the apply of
   * that; begun behind it, the two would take turns.
   */
  @Override
  void skipPresent(Runnable meanwhile) {
    int database = position.database();
    List<Bytes> names = overwrite ? List.of() : position.unsent();
    try (RequestWindow lookup = new RequestWindow()) {
      lookup.send(
          new RequestWindow.Names(),
          0,
          () -> target.present(database, names),
          found -> found.forEach(position::present));
      meanwhile.run();
    }
  }

  @Override
  void begin(List<Bytes> strings, List<Bytes> objects) {
    if (overwrite) {
      room.replacing(
          position.database(), Stream.concat(strings.stream(), objects.stream()).toList());
    }
    taken.clear();
    position.inFlight(strings, objects);
    if (overwrite) {
      // A string replaces the existing key, but elements would be merged into it.
      target.remove(position.database(), objects);
    }
  }

  @Override
  void sendAhead(Consumer<ItemSink> items, Runnable stored) {
    items.accept(guarded);
    sink.whenStored(() -> {
      position.refused(sink.counts().refused() - refused);
      refused = sink.counts().refused();
      stored.run();
    });
  }

  @Override
  void poll() {
    sink.poll();
  }

  @Override
  void await() {
    sink.await();
  }

  @Override
  void abandon(Bytes object) {
    await();
    if (!taken.contains(object)) {
      target.remove(position.database(), List.of(object));
    }
    position.landed(Set.of(object));
  }
}
