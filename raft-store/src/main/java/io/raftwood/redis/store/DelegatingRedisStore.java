package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.blocking.Blocking;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * A store that forwards to a delegate whatever it does not override. The defaults of {@link
 * RedisStore} would lose the delegate's lease reads and the memory budget of its listings.
 */
public interface DelegatingRedisStore extends RedisStore {
  RedisStore store();

  @Override
  default CompletableFuture<Replicated<RedisReply>> execute(
      RedisCommand command, RequestOptions options) {
    return store().execute(command, options);
  }

  @Override
  default CompletableFuture<Replicated<RedisReply>> list(
      RedisListing listing, RequestOptions options, LongConsumer memory) {
    return store().list(listing, options, memory);
  }

  @Override
  default List<RedisReply> getByLease(List<Bytes> keys) {
    return store().getByLease(keys);
  }

  @Override
  default Optional<RedisReply> readByLease(RedisCommand command) {
    return store().readByLease(command);
  }

  @Override
  default Optional<Blocking> blocking() {
    return store().blocking();
  }

  @Override
  default void countTogether(String name, RedisCommand command) {
    store().countTogether(name, command);
  }

  @Override
  default Runnable countWaiting(String name, RedisCommand command) {
    return store().countWaiting(name, command);
  }

  @Override
  default CompletableFuture<Optional<List<RedisReply>>> executeRun(
      List<RedisCommand> run, RequestOptions options) {
    return store().executeRun(run, options);
  }
}
