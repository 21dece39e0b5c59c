package io.raftwood.admin;

import io.raftwood.cluster.growth.Census;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.kv.size.ClusterHoldings;
import io.raftwood.kv.size.SizeListing;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RequestOptions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The sizes and limits of databases. Thread-safe; no method blocks. */
public interface LimitAdmin {
  /** The limit of each database; while the meta group is unavailable, as this node last knew it. */
  CompletableFuture<List<DatabaseLimit>> all();

  /** {@code census} with the leaders' running estimates, where those are better. */
  Census refine(Census census);

  /** The tables and trees of each database; empty below feature level 10. */
  CompletableFuture<Optional<ClusterHoldings.Totals>> holdings();

  /** A page of the sizes of tables and trees; empty below feature level 10. */
  CompletableFuture<Optional<SizeListing.Page>> sizes(SizeListing listing, RequestOptions options);

  /**
   * Sets or lifts a limit; safe to repeat. Fails with {@link
   * io.raftwood.cluster.placement.PlanRefusedException} if it is refused.
   *
   * @param force whether the limit may be below the database's size
   */
  CompletableFuture<Void> set(int database, DatabaseLimit limit, boolean force, Deadline deadline);
}
