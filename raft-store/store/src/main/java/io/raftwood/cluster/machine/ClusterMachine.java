package io.raftwood.cluster.machine;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.ClusterMapCodec;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterCommandCodec;
import io.raftwood.cluster.command.ClusterResultCodec;
import io.raftwood.cluster.user.Users;
import io.raftwood.raft.Command;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryContext;
import java.util.Optional;

/**
 * The meta group's state machine: applies every {@link ClusterCommand} to the cluster map, which it
 * keeps in {@link io.raftwood.storage.Keyspace#CLUSTER}. Queries ask for the whole map or for the
 * users.
 */
public final class ClusterMachine implements Machine {

  private static final int QUERY_FORMAT = 1;
  private static final int WHOLE_MAP = 1;
  private static final int ALL_USERS = 20;

  /** The query for the whole map; {@link #decodeReply} reads its reply. */
  public static Query mapQuery() {
    return new Query(Family.CLUSTER.id(), Bytes.of(QUERY_FORMAT, WHOLE_MAP));
  }

  /** The query for all users; {@link Users#decode} reads its reply. */
  public static Query usersQuery() {
    return new Query(Family.CLUSTER.id(), Bytes.of(QUERY_FORMAT, ALL_USERS));
  }

  /** Wraps {@code command} for the meta group's log. */
  public static Command command(ClusterCommand command, Optional<Bytes> idempotencyKey) {
    return new Command(Family.CLUSTER.id(), idempotencyKey, ClusterCommandCodec.encode(command));
  }

  /**
   * Reads the reply to {@link #mapQuery}: empty before the cluster is formed.
   *
   * @throws MalformedBytesException when it is something else
   */
  public static Optional<ClusterMap> decodeReply(Bytes reply) {
    return reply.isEmpty() ? Optional.empty() : Optional.of(ClusterMapCodec.decode(reply));
  }

  @Override
  public int family() {
    return Family.CLUSTER.id();
  }

  /** Comparing replicas and taking one out of service both rely on the cluster map. */
  @Override
  public boolean isMetered() {
    return false;
  }

  @Override
  public boolean failsFatally() {
    return true;
  }

  @Override
  public int commandLevel(Bytes command) {
    return ClusterCommandCodec.level(command);
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    ClusterCommand decoded;
    try {
      decoded = ClusterCommandCodec.decode(command);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("cluster command cannot be decoded", e);
    }
    ClusterDecisions decisions = new ClusterDecisions(new ClusterState(context.batch()), context);
    return ClusterResultCodec.encode(decoded.dispatch(decisions));
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    ByteReader in = new ByteReader(query);
    ClusterFields.expectFormat(in, QUERY_FORMAT);
    int tag = in.u8();
    in.expectEnd();
    switch (tag) {
      case WHOLE_MAP:
        return ClusterState.encodedMap(context.view());
      case ALL_USERS:
        return ClusterState.encodedUsers(context.view());
      default:
        throw new MalformedBytesException("no cluster query has tag " + tag);
    }
  }
}
