package io.raftwood.cli.transfer.follow;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.ClusterReader;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.transfer.cluster.RecordPages;
import io.raftwood.cli.transfer.follow.changes.ClusterCalls;
import io.raftwood.cli.transfer.follow.changes.FollowScope;
import io.raftwood.cli.transfer.follow.changes.HeldExpiry;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.slot.DatabaseKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Gives keys and fields their real expiries back. Not thread-safe. */
final class ExpiryRelease {
  private static final int CALL_COMMANDS = 1000;
  private static final int CALL_BYTES = 256 << 10;

  private final ClusterCalls cluster;
  private final FollowScope scope;
  private final List<List<Bytes>> commands = new ArrayList<>();
  private DatabaseKey current = new DatabaseKey(0, Bytes.EMPTY);
  private long bytes;
  private boolean found;
  private boolean lost;

  private ExpiryRelease(ClusterCalls cluster, FollowScope scope) {
    this.cluster = cluster;
    this.scope = scope;
  }

  /** Reads the cluster once, and again if a call has failed. Returns whether it found any. */
  static boolean run(ClusterCalls cluster, FollowScope scope, TransferProgress pace)
      throws IOException {
    boolean any = false;
    for (boolean again = true; again; ) {
      ExpiryRelease pass = new ExpiryRelease(cluster, scope);
      ClusterReader.run(
          cluster.session(),
          reader ->
              RecordPages.read(
                  reader,
                  pace,
                  (item, clockMillis) -> pass.take(DatabaseItem.decode(item), clockMillis)));
      pass.send();
      again = pass.lost;
      any |= pass.found;
    }
    return any;
  }

  private void take(DatabaseItem item, long clockMillis) {
    if (ElementItem.isOne(item.item())) {
      ElementItem element = ElementItem.decode(item.item());
      if (!element.isExpiredAt(clockMillis)
          && takeKey(new DatabaseKey(item.database(), element.object()), element.expiryMillis())
          && HeldExpiry.isHeld(element.fieldExpiryMillis())) {
        add(HeldExpiry.release(element.object(), element.element(), element.fieldExpiryMillis()));
      }
    } else {
      RecordItem record = RecordItem.decode(item.item());
      if (record.id().kind() == RecordKind.KEY) {
        takeKey(new DatabaseKey(item.database(), record.id().name()), record.expiryMillis());
      }
    }
  }

  /** Returns whether the key was followed. */
  private boolean takeKey(DatabaseKey key, long expiryMillis) {
    boolean followed =
        scope.databases().containsValue(key.database()) && scope.pattern().matches(key.name());
    if (followed && !key.equals(current)) {
      if (key.database() != current.database()) {
        send();
      }
      current = key;
      if (HeldExpiry.isHeld(expiryMillis)) {
        add(HeldExpiry.release(key.name(), expiryMillis));
      }
    }
    return followed;
  }

  private void add(List<Bytes> command) {
    found = true;
    commands.add(command);
    bytes += command.stream().mapToLong(Bytes::length).sum();
    if (commands.size() >= CALL_COMMANDS || bytes >= CALL_BYTES) {
      send();
    }
  }

  /** If it fails, the next pass finds these expiries again. */
  private void send() {
    List<List<Bytes>> batch = List.copyOf(commands);
    commands.clear();
    bytes = 0;
    if (!batch.isEmpty()) {
      try {
        cluster.run(current.database(), batch);
      } catch (CommandFailedException e) {
        lost = true;
        throw e;
      }
    }
  }
}
