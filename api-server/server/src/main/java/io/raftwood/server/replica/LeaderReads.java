package io.raftwood.server.replica;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.redis.store.LeaseReads;
import io.raftwood.slot.DatabaseKey;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Reads strings and small objects straight from the replicas that lead on this node. A pipeline of
 * {@code GET} then checks the lease once, and neither its requests nor their replies are encoded.
 */
public record LeaderReads(ClusterDirectory cluster, Function<String, Optional<JRaftGroup>> replicas)
    implements LeaseReads {
  /** After values of this total size, the client must get a chance to read them. */
  private static final int BYTES_AT_ONCE = 16 << 10;

  @Override
  public List<RedisReply> get(List<Bytes> keys) {
    return byLease(
            0, keys, (state, own) -> Optional.of(RedisMachine.get(state, own, BYTES_AT_ONCE)))
        .orElse(List.of());
  }

  @Override
  public Optional<RedisReply> read(RedisCommand command) {
    if (!(InDatabase.unwrap(command) instanceof RedisRead read)
        || !RedisMachine.isShort(read)
        || read.keys().isEmpty()) {
      return Optional.empty();
    }
    int database = command instanceof InDatabase wrapper ? wrapper.database() : 0;
    List<Bytes> keys = read.keys();

    return byLease(
        database,
        keys,
        (state, own) ->
            own.size() == keys.size()
                ? Optional.of(RedisMachine.readBriefly(state, database, read))
                : Optional.empty());
  }

  /** Gives {@code reader} the group of the first key, and the keys up to one of another group. */
  private <T> Optional<T> byLease(
      int database, List<Bytes> keys, BiFunction<QueryContext, List<Bytes>, Optional<T>> reader) {
    int epoch = cluster.slotEpoch();
    Optional<GroupRecord> group = groupOf(database, keys.get(0));
    return group
        .flatMap(record -> replicas.apply(record.name()))
        .flatMap(replica ->
            replica.queryByLease(state ->
                state.ownership().epoch() > epoch
                    ? Optional.<T>empty()
                    : reader.apply(state, firstIn(group, database, keys))))
        .flatMap(reply -> reply);
  }

  private List<Bytes> firstIn(Optional<GroupRecord> group, int database, List<Bytes> keys) {
    int count = 1;
    while (count < keys.size() && groupOf(database, keys.get(count)).equals(group)) {
      count++;
    }
    return keys.subList(0, count);
  }

  private Optional<GroupRecord> groupOf(int database, Bytes key) {
    return cluster.groupOf(new DatabaseKey(database, key));
  }
}
