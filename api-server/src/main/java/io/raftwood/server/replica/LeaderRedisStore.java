package io.raftwood.server.replica;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.RoutingKey;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.redis.store.DelegatingRedisStore;
import io.raftwood.redis.store.RedisStore;
import java.util.List;
import java.util.Optional;

/**
 * Reads strings straight from the replicas that lead on this node. A pipeline of {@code GET} then
 * looks at the lease once, and neither its calls nor their answers are encoded.
 *
 * @param store carries out everything else
 */
public record LeaderRedisStore(RedisStore store, ClusterDirectory cluster, ReplicaHost replicas)
    implements DelegatingRedisStore {
  /** Behind values of this size the client must have had a chance to take them. */
  private static final int BYTES_AT_ONCE = 16 << 10;

  @Override
  public List<RedisReply> getByLease(List<Bytes> keys) {
    int epoch = cluster.slotEpoch();
    Optional<GroupRecord> group = groupOf(keys.get(0));
    return group
        .flatMap(record -> replicas.replica(record.name()))
        .flatMap(
            replica ->
                replica.queryByLease(
                    state ->
                        state.ownership().epoch() > epoch
                            ? List.<RedisReply>of()
                            : RedisMachine.get(state, firstIn(group, keys), BYTES_AT_ONCE)))
        .orElse(List.of());
  }

  private List<Bytes> firstIn(Optional<GroupRecord> group, List<Bytes> keys) {
    int count = 1;
    while (count < keys.size() && groupOf(keys.get(count)).equals(group)) {
      count++;
    }
    return keys.subList(0, count);
  }

  private Optional<GroupRecord> groupOf(Bytes key) {
    return cluster.groupOf(RoutingKey.of(key));
  }
}
