package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The ways in which a connection reads and writes keys. Client tracking has to see each of them.
 */
public interface ConnectionStore extends RedisStore {
  /** See {@link GroupStore#executeRun}. */
  CompletableFuture<Optional<List<RedisReply>>> executeRun(
      List<RedisCommand> run, RequestOptions options);

  /** See {@link LeaseReads#get}. */
  List<RedisReply> getByLease(List<Bytes> keys);
}
