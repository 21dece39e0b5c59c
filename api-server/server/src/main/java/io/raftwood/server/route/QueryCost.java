package io.raftwood.server.route;

import io.raftwood.kv.DatabasePayload;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.redis.codec.DatabaseCodec;
import io.raftwood.tree.TreeQueryCodec;
import java.util.List;

/** Tells which encoded queries must stay off the threads that serve other nodes. */
public final class QueryCost {
  private QueryCost() {}

  /** Whether {@code query} may take milliseconds or more. */
  public static boolean isLong(Query sent) {
    Query query = DatabasePayload.unwrap(sent);
    return query.family() == Family.KV.id() && KvQueryCodec.isLong(query.payload())
        || query.family() == Family.SWEEP.id()
        || query.family() == Family.TRANSACTION.id()
            && TransactionCodec.isLong(query.payload(), QueryCost::areLong)
        || query.family() == Family.REDIS.id() && DatabaseCodec.isLong(query.payload())
        || query.family() == Family.TREE.id() && TreeQueryCodec.isLong(query.payload());
  }

  private static boolean areLong(List<Query> queries) {
    return queries.stream().anyMatch(QueryCost::isLong)
        || queries.stream().filter(QueryCost::readsMoreThanItReplies).count() > 1;
  }

  private static boolean readsMoreThanItReplies(Query query) {
    return query.family() == Family.REDIS.id()
        && DatabaseCodec.readsMoreThanItReplies(query.payload());
  }
}
