package io.raftwood.redis.eviction;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.raft.Command;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The node that an {@link Evictor} runs on. */
public interface EvictionHost {
  /** A data group by the cluster map, and this node's replica of it. */
  record Group(String name, SlotRange slots, int slotEpoch, Optional<Replica> replica) {}

  /** A replica for the length of one round; its {@code rows} change meanwhile. */
  record Replica(
      boolean leads,
      Ownership ownership,
      StorageView rows,
      Function<Command, CompletableFuture<Bytes>> log) {}

  List<Group> groups();

  SlotRule rule();

  /** The limit of each database, from this node's replica of the meta group. */
  CompletableFuture<List<DatabaseLimit>> limits(ReadConsistency consistency);

  /** The setting {@code redis.allow-flush}. */
  Optional<Boolean> allowsFlush();

  /** Sends {@code report} to the other nodes. */
  void broadcast(UsageReport report);

  /** Asks for a round ahead of its time. Called from any thread. */
  void hurry();
}
