package io.raftwood.server;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.membership.growth.GuardClient;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.routing.RequestRouter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The split guard's way to the meta group. Futures complete on {@code executor}. */
record GuardRoute(RequestRouter router, Executor executor) implements GuardClient.Meta {
  /** How long a request to the meta group may take. */
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  @Override
  public CompletableFuture<Bytes> write(Command command) {
    return router.write(ClusterMap.META_GROUP, command, options()).thenApply(Replicated::value);
  }

  @Override
  public CompletableFuture<Bytes> read(Query query) {
    return router.read(ClusterMap.META_GROUP, query, options()).thenApply(Replicated::value);
  }

  private RequestOptions options() {
    return RequestOptions.linearizable(Deadline.after(TIMEOUT), executor);
  }
}
