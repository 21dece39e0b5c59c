package io.raftwood.cli.transfer.item;

import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.ElementItem;

/** Takes the records and elements that an import has read. */
public interface ItemSink {
  void record(int database, RecordItem item);

  void element(int database, ElementItem item);
}
