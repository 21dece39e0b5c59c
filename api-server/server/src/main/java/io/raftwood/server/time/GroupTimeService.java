package io.raftwood.server.time;

import io.raftwood.admin.TimeAdmin.GroupTime;
import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.cache.machine.CacheKeeper;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.kv.machine.ExpiryPurger;
import io.raftwood.kv.row.Databases;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.peer.PeerService;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.apply.OwnershipRow;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.time.TimeKeeper.Lag;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The service and codec of {@code GROUP_TIME}, for the groups that this node leads.
 *
 * @param longQueries where records are counted
 */
record GroupTimeService(ClusterDirectory cluster, ReplicaHost replicas, Executor longQueries)
    implements PeerService {
  private static final int FORMAT = 1;

  /** The time limit for counting, from the request's arrival; enough for millions of records. */
  private static final Duration COUNTING_TIME = Duration.ofSeconds(3);

  /** This many records are counted however long the request has waited. */
  private static final int COUNT_MIN = 10_000;

  static Bytes request(String clusterId, String group, boolean step) {
    ByteWriter out = new ByteWriter().u8(FORMAT).raw(ClusterFields.ID.encode(clusterId));
    return out.text(group).u8(step ? 1 : 0).toBytes();
  }

  /** Empty if the node that replies does not lead {@code group}. */
  static Optional<GroupTime> reply(String group, Bytes bytes) {
    if (bytes.isEmpty()) {
      return Optional.empty();
    }
    ByteReader in = new ByteReader(bytes);
    ClusterFields.expectFormat(in, FORMAT);
    long lag = in.u64();
    long ending = in.u64();
    boolean exact = in.u8() == 1;
    return Optional.of(new GroupTime(group, "", lag, in.u64(), ending, exact));
  }

  private static Bytes reply(Lag lag, long ending, boolean exact) {
    ByteWriter out = new ByteWriter().u8(FORMAT).u64(lag.millis()).u64(ending).u8(exact ? 1 : 0);
    return out.u64(lag.leadMillis()).toBytes();
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    ByteReader in = new ByteReader(request);
    ClusterFields.expectFormat(in, FORMAT);
    boolean ours =
        cluster.map().map(ClusterMap::clusterId).equals(Optional.of(ClusterFields.ID.read(in)));
    Optional<JRaftGroup> led = replicas.replica(in.text()).filter(JRaftGroup::leads);
    boolean step = in.u8() == 1;
    in.expectEnd();
    if (!ours || led.isEmpty()) {
      return CompletableFuture.completedFuture(Bytes.EMPTY);
    }
    JRaftGroup group = led.get();
    if (step) {
      return group.time().stepOverLag().thenApply(lag -> reply(lag, 0, false));
    }
    Deadline deadline = Deadline.after(COUNTING_TIME);
    return group
        .time()
        .lag()
        .thenApplyAsync(
            lag -> group.read(view -> count(view, group.group(), lag, deadline)), longQueries);
  }

  private static Bytes count(StorageView view, String group, Lag lag, Deadline deadline) {
    long from = lag.clockMillis();
    long to = from + lag.millis();
    List<KeyRange> indexes =
        CacheRoster.names(group)
            ? CacheKeeper.ending(from, to)
            : List.of(ExpiryPurger.ending(from, to));

    long examined = 0;
    long count = 0;
    for (int database : Databases.used(view)) {
      Ownership ownership = OwnershipRow.read(view).in(database);
      for (KeyRange ending : indexes) {
        try (StorageCursor cursor = Databases.in(database, view).scan(ending)) {
          while (cursor.next()) {
            count += ExpiryPurger.isForeign(ownership, cursor.key()) ? 0 : 1;
            if (++examined % COUNT_MIN == 0 && deadline.passed()) {
              return reply(lag, count, false);
            }
          }
        }
      }
    }
    return reply(lag, count, true);
  }
}
