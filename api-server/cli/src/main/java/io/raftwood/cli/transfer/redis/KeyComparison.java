package io.raftwood.cli.transfer.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.ClusterReader;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.transfer.cluster.RecordPages;
import io.raftwood.cli.transfer.item.ItemSink;
import io.raftwood.cli.transfer.source.DatabaseChoice;
import io.raftwood.cli.transfer.state.LeftOutKeys;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.redis.GlobPattern;
import io.raftwood.slot.DatabaseKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * {@code import --verify}: takes digests of the source's keys and then of the cluster's, and lists
 * the keys that differ among those that are left out. It changes neither side.
 */
public final class KeyComparison extends KeyDestination implements AutoCloseable {
  private static final int LISTED_AT_ONCE = 1000;

  private final CommandSession session;
  private final LeftOutKeys differing;
  private final Path spoolDirectory;
  private final KeyDigests ofSource;
  private long equal;

  public KeyComparison(
      CommandSession session, RedisPosition position, LeftOutKeys differing, Path spoolDirectory) {
    super(session, position, "verify", "The comparison is not complete. Run it again.");
    this.session = session;
    this.differing = differing;
    this.spoolDirectory = spoolDirectory;
    this.ofSource = new KeyDigests(spoolDirectory);
    // The digests of an interrupted comparison are gone, so it cannot be resumed.
    position.end();
  }

  @Override
  void begin(List<Bytes> strings, List<Bytes> objects) {
    // SCAN may return a key more than once.
    strings.forEach(this::abandon);
    objects.forEach(this::abandon);
  }

  @Override
  void sendAhead(Consumer<ItemSink> items, Runnable taken) {
    items.accept(ofSource);
    taken.run();
  }

  @Override
  void abandon(Bytes object) {
    ofSource.forget(position.database(), object);
  }

  @Override
  void finish(String pattern, TransferProgress pace) {
    GlobPattern wanted = new GlobPattern(Bytes.utf8(pattern));
    try {
      ClusterReader.run(session, cluster -> compareWith(cluster, wanted, pace));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    position.save();
  }

  private void compareWith(ClusterReader cluster, GlobPattern wanted, TransferProgress pace)
      throws IOException {
    DatabaseChoice choice = position.choice();
    try (KeyDigests ofCluster = new KeyDigests(spoolDirectory)) {
      RecordPages.read(
          cluster, pace, (item, clockMillis) -> take(DatabaseItem.decode(item), ofCluster));
      ofSource.join(
          ofCluster,
          (key, source, here) -> {
            if ((choice.all() || key.database() == choice.target()) && wanted.matches(key.name())) {
              compare(key, source, here);
            }
          });
    }
  }

  private static void take(DatabaseItem item, ItemSink sink) {
    if (ElementItem.isOne(item.item())) {
      sink.element(item.database(), ElementItem.decode(item.item()));
    } else {
      sink.record(item.database(), RecordItem.decode(item.item()));
    }
  }

  private void compare(DatabaseKey key, KeyDigest source, KeyDigest here) {
    long now = System.currentTimeMillis();
    Optional<String> difference = source.differenceFrom(here, now);
    if (difference.isEmpty()) {
      equal += source.existsAt(now) ? 1 : 0;
      return;
    }
    differing.add(position.choice().all() ? key.database() : 0, key.name(), difference.get());
    if (differing.count() % LISTED_AT_ONCE == 0) {
      position.save();
    }
  }

  public String counts() {
    return LeftOutKeys.counted(equal) + " equal, " + differing.count() + " not";
  }

  @Override
  public void close() {
    ofSource.close();
    position.end();
  }
}
