package io.raftwood.redis.pubsub.machine;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.pubsub.StepLimit;
import io.raftwood.redis.pubsub.SubscriptionCommand.Count;
import io.raftwood.redis.pubsub.Topic;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.function.Consumer;

/**
 * The subscriptions of all nodes, as one group has them. Receivers are counted by lookups alone, so
 * that the tombstones of ended subscriptions cost nothing. For one command.
 */
public final class FoundSubscriptions {
  static final Layout<List<Count>> PATTERNS =
      Layout.inFormat(1, f -> f.list(all -> all, Count.LAYOUT));

  static final Layout<Long> COUNT = Layout.inFormat(1, f -> f.varint(count -> count));

  /** The step limit for matching one message against all patterns. */
  private static final int STEPS_MAX = 256 << 10;

  /** A transaction or script that has done more work spends none on patterns. */
  private static final long SPENT_MAX = 64 << 20;

  private static final int STEPS_PER_PATTERN = 16;

  private final StorageView view;
  private final List<HolderRow> holders;

  public FoundSubscriptions(StorageView view) {
    this.view = view;
    this.holders = HolderRow.all(view);
  }

  /** The prefix of a node's rows of channels; all its patterns are in the row of this key. */
  static Bytes prefix(String node, Topic.Kind kind) {
    return new ByteWriter()
        .u8(Keyspace.SUBSCRIPTION.tag())
        .u8(1)
        .text(node)
        .u8(kind.ordinal())
        .toBytes();
  }

  static List<Count> patterns(StorageView view, String node) {
    return view.get(prefix(node, Topic.Kind.PATTERN)).map(PATTERNS::decode).orElse(List.of());
  }

  /** How many clients have subscribed to a channel or shard channel. */
  public long subscribers(Topic channel) {
    long sum = 0;
    for (HolderRow row : holders) {
      if (row.channels() > 0) {
        Bytes key = prefix(row.node(), channel.kind()).concat(channel.name());
        sum += view.get(key).map(COUNT::decode).orElse(0L);
      }
    }
    return sum;
  }

  /**
   * How many subscriptions to patterns match {@code channel}. The patterns belong to other clients,
   * so they must neither fail the command nor stall it: beyond a limit on the work, those that were
   * not compared count as matching. Nodes deliver by their own comparison.
   */
  public long patternSubscribers(Bytes channel, WorkAccount account) {
    long possible = holders.stream().mapToLong(HolderRow::patternSubscribers).sum();
    if (account.spent() > SPENT_MAX) {
      return possible;
    }
    StepLimit steps = new StepLimit(STEPS_MAX);
    try {
      for (HolderRow row : holders) {
        for (Count count : patterns(row)) {
          possible -= matches(count.topic().name(), channel, steps) ? 0 : count.subscribers();
        }
      }
    } catch (StepLimit.ExceededException e) {
      // The remaining patterns count as matching.
    }
    account.steps(steps.taken());
    return possible;
  }

  private List<Count> patterns(HolderRow row) {
    return row.patternSubscribers() == 0 ? List.of() : patterns(view, row.node());
  }

  private static boolean matches(Bytes pattern, Bytes channel, StepLimit steps) {
    steps.accept((long) STEPS_PER_PATTERN + pattern.length());
    return Topic.matches(new GlobPattern(pattern), channel, steps);
  }

  /** How many different patterns there are that a user of {@code channels} may see. */
  public long patterns(ChannelSet channels) {
    return holders.stream()
        .flatMap(row -> patterns(row).stream())
        .map(Count::topic)
        .filter(topic -> topic.isIn(channels))
        .distinct()
        .count();
  }

  /** Passes the channels of {@code kind} that begin with {@code start}, once for each node. */
  public void channels(Topic.Kind kind, Bytes start, Consumer<Bytes> each) {
    for (HolderRow row : holders) {
      Bytes prefix = prefix(row.node(), kind);
      try (StorageCursor rows = view.scan(KeyRange.prefix(prefix.concat(start)))) {
        while (rows.next()) {
          each.accept(rows.key().slice(prefix.length()));
        }
      }
    }
  }
}
