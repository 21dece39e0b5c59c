package io.raftwood.server.redis.cluster;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.ClusterSlot;
import io.raftwood.redis.RedisReply;
import io.raftwood.server.redis.command.Subcommands;
import io.raftwood.server.redis.command.WaitCommand;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.sentinel.MasterElection;
import io.raftwood.server.redis.sentinel.Topology;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.LocalEndpoint;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.redis.session.PortMode;
import io.raftwood.server.redis.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What the cluster port has beyond the Redis port. It shows Sentinel's master as the master of all
 * slots, and never redirects: every node serves every command.
 *
 * @param self the name of this node
 * @param zones the zone of a node, by its name
 */
public record ClusterPort(
    MasterElection election, String self, Function<String, Optional<String>> zones, Voters voters)
    implements PortMode {
  private static final String NO_SHARD =
      "this node knows no master that has a cluster port: ask another node";

  public List<LocalCommand> commands() {
    String id = Topology.id(self);
    return List.of(
        LocalCommand.of("asking", 1, (session, arguments) -> out -> out.reply(RedisReply.OK)),
        Subcommands.of(
            "cluster",
            false,
            LocalCommand.of("cluster|info", 2, this::info),
            LocalCommand.of("cluster|keyslot", 3, ClusterPort::keySlot),
            LocalCommand.of("cluster|myid", 2, (session, arguments) -> out -> out.bulk(id)),
            LocalCommand.of(
                "cluster|myshardid", 2, (session, arguments) -> out -> out.bulk(OneShard.ID)),
            ofShard("slots", 2, (shard, arguments) -> shard::writeSlots),
            ofShard("shards", 2, (shard, arguments) -> out -> shard.writeShards(zones, out)),
            ofShard("nodes", 2, (shard, arguments) -> out -> out.text(shard.nodes())),
            ofShard("replicas", 3, (shard, arguments) -> shard.replicasOf(arguments.get(2))),
            ofShard("slaves", 3, (shard, arguments) -> shard.replicasOf(arguments.get(2)))));
  }

  /** This port lists replicas, so its {@code WAIT} asks them, for at most {@code timeoutMax}. */
  public WaitCommand.Replicas replicas(NodeView node, Duration timeoutMax) {
    return (session, wanted, synced, timeoutMillis) -> {
      boolean shorter = timeoutMillis > 0 && timeoutMillis < timeoutMax.toMillis();
      Deadline end = Deadline.after(shorter ? Duration.ofMillis(timeoutMillis) : timeoutMax);
      return voters.confirm(
          wanted, synced, node.heard(), RequestOptions.linearizable(end, session.executor()));
    };
  }

  private Optional<OneShard> shard(LocalEndpoint node) {
    boolean encrypted = node.tls().get().isPresent();
    return election.shard(encrypted, node.host()).map(now -> new OneShard(now, encrypted));
  }

  /** After an error clients ask the next node. An old answer would keep them at an old master. */
  private LocalCommand ofShard(
      String subcommand, int arity, BiFunction<OneShard, List<Bytes>, RespReply> body) {
    return LocalCommand.of(
        "cluster|" + subcommand,
        arity,
        (session, arguments) ->
            body.apply(
                shard(session.node())
                    .orElseThrow(() -> LocalCommand.refused("CLUSTERDOWN", NO_SHARD)),
                arguments));
  }

  private RespReply info(Session session, List<Bytes> arguments) {
    String text = shard(session.node()).map(OneShard::info).orElse(OneShard.INFO_OF_NONE);
    return out -> out.text(text);
  }

  private static RespReply keySlot(Session session, List<Bytes> arguments) {
    if (arguments.get(2).length() > KvLimits.KEY_BYTES_MAX) {
      throw LocalCommand.refused("a key has at most " + KvLimits.KEY_BYTES_MAX + " bytes");
    }
    int slot = ClusterSlot.of(arguments.get(2));
    return out -> out.number(slot);
  }

  @Override
  public String name() {
    return "cluster";
  }

  @Override
  public boolean isCluster() {
    return true;
  }

  @Override
  public Optional<String> zone() {
    return zones.apply(self);
  }

  @Override
  public Replication replication(LocalEndpoint node) {
    return shard(node).map(OneShard::replication).orElse(Replication.LONE_MASTER);
  }
}
