package io.raftwood.redis.pubsub.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.Message;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.pubsub.Holder;
import io.raftwood.redis.pubsub.SubscriptionCommand;
import io.raftwood.redis.pubsub.SubscriptionCommand.Count;
import io.raftwood.redis.pubsub.SubscriptionCommand.Drop;
import io.raftwood.redis.pubsub.SubscriptionCommand.Update;
import io.raftwood.redis.pubsub.Topic;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The state machine of subscriptions. Each node limits its own. Stateless. */
public final class SubscriptionMachine implements Machine {
  @Override
  public int family() {
    return Family.SUBSCRIPTION.id();
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes payload) {
    SubscriptionCommand command = decode(payload);
    Holder holder = command.holder();
    Map<String, HolderRow> holders = new TreeMap<>();
    HolderRow.all(context.batch()).forEach(row -> holders.put(row.node(), row));
    Optional<HolderRow> before = Optional.ofNullable(holders.remove(holder.node()));
    if (command instanceof Update update && follows(update, before)) {
      holders.put(holder.node(), update(context, update, before));
      report(context, new Update(holder, update.first(), List.of()));
    } else if (command instanceof Drop
        && before.map(HolderRow::holder).equals(Optional.of(holder))) {
      drop(context, before.orElseThrow());
    } else {
      return Bytes.EMPTY;
    }
    if (holders.isEmpty()) {
      context.batch().delete(HolderRow.KEY);
    } else {
      context.batch().put(HolderRow.KEY, HolderRow.ALL.encode(List.copyOf(holders.values())));
    }
    return Bytes.EMPTY;
  }

  private static SubscriptionCommand decode(Bytes payload) {
    try {
      return SubscriptionCommand.LAYOUT.decode(payload);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("subscription command: " + e.getMessage(), e);
    }
  }

  private static boolean follows(Update update, Optional<HolderRow> before) {
    return before
        .map(HolderRow::holder)
        .filter(last -> last.life() == update.holder().life())
        .map(last -> last.serial() < update.holder().serial())
        .orElse(update.first());
  }

  private static HolderRow update(ApplyContext context, Update update, Optional<HolderRow> before) {
    if (update.first()) {
      before.ifPresent(row -> drop(context, row));
    }
    Optional<HolderRow> kept = before.filter(row -> !update.first());
    String node = update.holder().node();
    long channels = kept.map(HolderRow::channels).orElse(0L);
    List<Count> patterns = new ArrayList<>();
    for (Count count : update.counts()) {
      if (count.topic().isPattern()) {
        patterns.add(count);
      } else {
        channels += setChannel(context.batch(), node, count);
      }
    }
    long patternSubscribers =
        patterns.isEmpty()
            ? kept.map(HolderRow::patternSubscribers).orElse(0L)
            : setPatterns(context.batch(), node, patterns);
    return new HolderRow(update.holder(), channels, patternSubscribers);
  }

  /** Returns the change in the number of rows. */
  private static int setChannel(StorageBatch batch, String node, Count count) {
    Bytes key = FoundSubscriptions.prefix(node, count.topic().kind()).concat(count.topic().name());
    int before = batch.get(key).isPresent() ? 1 : 0;
    if (count.subscribers() == 0) {
      batch.delete(key);
      return -before;
    }
    batch.put(key, FoundSubscriptions.COUNT.encode((long) count.subscribers()));
    return 1 - before;
  }

  /** Returns the sum of the node's counts. */
  private static long setPatterns(StorageBatch batch, String node, List<Count> changed) {
    Map<Topic, Count> all = new TreeMap<>();
    FoundSubscriptions.patterns(batch, node).forEach(count -> all.put(count.topic(), count));
    changed.forEach(count -> all.put(count.topic(), count));
    List<Count> left = all.values().stream().filter(count -> count.subscribers() > 0).toList();
    Bytes key = FoundSubscriptions.prefix(node, Topic.Kind.PATTERN);
    if (left.isEmpty()) {
      batch.delete(key);
    } else {
      batch.put(key, FoundSubscriptions.PATTERNS.encode(left));
    }
    return left.stream().mapToLong(Count::subscribers).sum();
  }

  private static void drop(ApplyContext context, HolderRow row) {
    StorageBatch batch = context.batch();
    if (row.patternSubscribers() > 0) {
      batch.delete(FoundSubscriptions.prefix(row.node(), Topic.Kind.PATTERN));
    }
    if (row.channels() > 0) {
      deleteAll(batch, FoundSubscriptions.prefix(row.node(), Topic.Kind.CHANNEL));
      deleteAll(batch, FoundSubscriptions.prefix(row.node(), Topic.Kind.SHARD));
    }
    report(context, new Drop(row.holder()));
  }

  private static void deleteAll(StorageBatch batch, Bytes prefix) {
    try (StorageCursor rows = batch.scan(KeyRange.prefix(prefix))) {
      while (rows.next()) {
        batch.delete(rows.key());
      }
    }
  }

  private static void report(ApplyContext context, SubscriptionCommand notice) {
    Bytes payload = SubscriptionCommand.LAYOUT.encode(notice);
    context.changes().message(Message.Scope.INTERNAL, 0, SubscriptionCommand.NOTICES, payload);
  }

  /** The rows are bounded, and workers need their subscriptions to drain a full disk. */
  @Override
  public boolean adds(Bytes command) {
    return false;
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    throw new MalformedBytesException("subscriptions are read by the commands of Redis");
  }
}
