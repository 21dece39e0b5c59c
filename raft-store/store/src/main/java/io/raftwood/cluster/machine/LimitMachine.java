package io.raftwood.cluster.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MetaMachine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.ClusterRow;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Stores the size limits of the Redis databases in one row of the meta group. */
public final class LimitMachine extends MetaMachine<LimitMachine.Update> {

  /** The only query; {@link #LIMITS} reads its reply. */
  public static final Query QUERY = new Query(Family.DATABASE_LIMIT.id(), Bytes.of(1));

  /** A limit for each database. */
  public static final Layout<List<DatabaseLimit>> LIMITS =
      Layout.inFormat(1, f -> f.list(all -> all, DatabaseLimit.LAYOUT, KvLimits.DATABASES));

  private static final Bytes KEY = ClusterRow.DATABASE_LIMITS.key();
  private static final Layout<Update> UPDATE =
      Layout.inFormat(
          1,
          f ->
              new Update(
                  f.count(Update::database, 0, KvLimits.DATABASES - 1),
                  f.field(Update::limit, DatabaseLimit.LAYOUT)));

  record Update(int database, DatabaseLimit limit) {}

  public LimitMachine() {
    super(Family.DATABASE_LIMIT, UPDATE);
  }

  public static Command set(int database, DatabaseLimit limit) {
    return Command.of(Family.DATABASE_LIMIT.id(), UPDATE.encode(new Update(database, limit)));
  }

  private static List<DatabaseLimit> read(StorageView meta) {
    return meta.get(KEY)
        .map(LIMITS::decode)
        .orElse(Collections.nCopies(KvLimits.DATABASES, DatabaseLimit.NONE));
  }

  @Override
  protected Bytes applyDecoded(ApplyContext context, Update update) {
    List<DatabaseLimit> limits = new ArrayList<>(read(context.batch()));
    limits.set(update.database(), update.limit());
    context.batch().put(KEY, LIMITS.encode(limits));
    return Bytes.EMPTY;
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    if (!query.equals(QUERY.payload())) {
      throw new MalformedBytesException("database limits have no such query");
    }
    return LIMITS.encode(read(context.view()));
  }
}
