package io.raftwood.server.member;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheResultCodec;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.level.Feature;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.apply.LevelGate;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.routing.RequestRules;
import io.raftwood.tree.TreeResultCodec;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * Refuses to send what a member of the cluster may be unable to read. A node that has just started
 * may not have read the cluster's level again; what it refuses for that reason, clients may retry.
 *
 * @param level the cluster's level as far as this node knows it
 * @param expected the level that this node expects to learn soon
 */
record LevelRules(
    LevelGate gate, Predicate<Query> shortQueries, IntSupplier level, IntSupplier expected)
    implements RequestRules {
  @Override
  public boolean isShort(Query query) {
    return shortQueries.test(query);
  }

  @Override
  public Optional<ReplicationException> refusal(Command command) {
    return refusal(at -> gate.refusal(command, at));
  }

  @Override
  public Optional<ReplicationException> refusal(Query query) {
    return refusal(at -> gate.refusal(query, at));
  }

  @Override
  public Optional<Command> readable(Command command) {
    if (Feature.SAFE_BATCHES_AND_KEYS.isEnabledAt(level.getAsInt())) {
      return Optional.of(command);
    }
    Command former = BundleCodec.withoutLevel10(command);
    return former.equals(command) || !Feature.SAFE_BATCHES_AND_KEYS.isEnabledAt(expected.getAsInt())
        ? Optional.of(former)
        : Optional.empty();
  }

  /**
   * A Redis connection resends by itself, with new retry keys. Each part of an atomic bundle gets
   * the result of the crowded one, which is no result of the other family.
   */
  @Override
  public boolean resends(Command command, Bytes result) {
    if (Family.isOfRecordsOrTrees(command.family())) {
      return result.equals(KvResultCodec.CROWDED) || result.equals(TreeResultCodec.CROWDED);
    }
    return command.family() == Family.CACHE.id() && result.equals(CacheResultCodec.CROWDED);
  }

  /** Each epoch of the cache begins at the first level, and its leader raises it within a tick. */
  @Override
  public boolean awaitsLevel(String group) {
    return CacheRoster.names(group);
  }

  private Optional<ReplicationException> refusal(
      IntFunction<Optional<LevelTooLowException>> atLevel) {
    return atLevel
        .apply(level.getAsInt())
        .map(tooLow ->
            atLevel.apply(expected.getAsInt()).isPresent()
                ? tooLow
                : new GroupUnavailableException(
                    "this node has just started, and does not know the feature level yet"));
  }
}
