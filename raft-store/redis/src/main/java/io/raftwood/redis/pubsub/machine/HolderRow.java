package io.raftwood.redis.pubsub.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.redis.pubsub.Holder;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageView;
import java.util.List;

/**
 * A group's summary of one node's subscriptions. All summaries share one row.
 *
 * @param holder with its last update
 * @param channels how many rows of channels and shard channels it has
 * @param patternSubscribers the sum of the counts of its patterns
 */
record HolderRow(Holder holder, long channels, long patternSubscribers) {
  static final Bytes KEY = Bytes.of(Keyspace.SUBSCRIPTION.tag(), 0);

  private static final Layout<HolderRow> ONE =
      f ->
          new HolderRow(
              f.field(HolderRow::holder, Holder.LAYOUT),
              f.varint(HolderRow::channels),
              f.varint(HolderRow::patternSubscribers));

  static final Layout<List<HolderRow>> ALL = Layout.inFormat(1, f -> f.list(all -> all, ONE));

  static List<HolderRow> all(StorageView view) {
    return view.get(KEY).map(ALL::decode).orElse(List.of());
  }

  String node() {
    return holder.node();
  }
}
