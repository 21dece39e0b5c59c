package io.raftwood.server.redis.cluster;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.ClusterSlot;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.sentinel.Topology;
import io.raftwood.server.redis.sentinel.Topology.Instance;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.PortMode.Replication;
import io.raftwood.server.redis.session.UnknownCommand;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes' cluster ports at one moment, in the forms of {@code CLUSTER}'s replies. */
record OneShard(Topology topology, boolean encrypted) {
  /** No node has this name. */
  static final String ID = Topology.id("/shard");

  static final String INFO_OF_NONE = info(0, 0, 1, 0);

  private static final int LAST_SLOT = ClusterSlot.COUNT - 1;

  /** The master comes first. */
  private List<Instance> all() {
    return Stream.concat(Stream.of(topology.master()), topology.replicas().stream()).toList();
  }

  private boolean isMaster(Instance one) {
    return one.equals(topology.master());
  }

  /** Behind a load balancer this node may not be listed, but clients need one that is "myself". */
  private Instance myself() {
    return all().stream()
        .filter(one -> one.node().equals(topology.self()))
        .findAny()
        .orElse(topology.master());
  }

  Replication replication() {
    return isMaster(myself())
        ? new Replication(
            Optional.empty(),
            topology.replicas().stream().filter(one -> !one.down()).map(OneShard::address).toList())
        : new Replication(Optional.of(address(topology.master())), List.of());
  }

  private static InetSocketAddress address(Instance one) {
    return InetSocketAddress.createUnresolved(one.host(), one.port());
  }

  String info() {
    int served = topology.master().down() ? 0 : ClusterSlot.COUNT;
    return info(ClusterSlot.COUNT, served, all().size(), topology.epoch());
  }

  private static String info(int assigned, int served, int nodes, long epoch) {
    return String.join(
        "\r\n",
        "cluster_state:" + (served > 0 ? "ok" : "fail"),
        "cluster_slots_assigned:" + assigned,
        "cluster_slots_ok:" + served,
        "cluster_slots_pfail:0",
        "cluster_slots_fail:" + (assigned - served),
        "cluster_known_nodes:" + nodes,
        "cluster_size:" + (assigned > 0 ? 1 : 0),
        "cluster_current_epoch:" + epoch,
        "cluster_my_epoch:" + epoch,
        "");
  }

  /** A node has no fourth element, which libraries from before Redis 7 reject. */
  void writeSlots(ReplyWriter out) {
    List<Instance> usable = all().stream().filter(one -> isMaster(one) || !one.down()).toList();
    out.array(1);
    out.array(2 + usable.size());
    out.number(0);
    out.number(LAST_SLOT);
    for (Instance one : usable) {
      out.array(3);
      out.bulk(one.host());
      out.number(one.port());
      out.bulk(Topology.id(one.node()));
    }
  }

  void writeShards(Function<String, Optional<String>> zones, ReplyWriter out) {
    out.array(1);
    out.map(2);
    out.bulk("slots");
    out.array(2);
    out.number(0);
    out.number(LAST_SLOT);
    out.bulk("nodes");
    out.array(all().size());
    for (Instance one : all()) {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("id", Topology.id(one.node()));
      fields.put(encrypted ? "tls-port" : "port", one.port());
      fields.put("ip", one.host());
      fields.put("endpoint", one.host());
      fields.put("role", isMaster(one) ? "master" : "replica");
      fields.put("replication-offset", 0);
      fields.put("health", one.down() ? "fail" : "online");
      zones.apply(one.node()).ifPresent(zone -> fields.put("availability-zone", zone));
      write(fields, out);
    }
  }

  private static void write(Map<String, Object> fields, ReplyWriter out) {
    out.map(fields.size());
    fields.forEach((name, value) -> {
      out.bulk(name);
      if (value instanceof Integer number) {
        out.number(number);
      } else {
        out.bulk(value.toString());
      }
    });
  }

  String nodes() {
    return all().stream().map(one -> line(one) + "\n").collect(Collectors.joining());
  }

  RespReply replicasOf(Bytes id) {
    Instance named =
        all().stream()
            .filter(one -> Bytes.utf8(Topology.id(one.node())).equals(id))
            .findAny()
            .orElseThrow(() -> LocalCommand.refused("Unknown node " + UnknownCommand.shown(id)));
    if (!isMaster(named)) {
      throw LocalCommand.refused("The specified node is not a master");
    }
    return out -> {
      out.array(topology.replicas().size());
      topology.replicas().forEach(one -> out.bulk(line(one)));
    };
  }

  /** There is no cluster bus, so its port and the times of its pings are 0. */
  private String line(Instance one) {
    return "%s %s:%s@0 %s %s 0 0 %s %s%s"
        .formatted(
            Topology.id(one.node()),
            one.host(),
            one.port(),
            (one.equals(myself()) ? "myself," : "") + one.type() + (one.down() ? ",fail" : ""),
            isMaster(one) ? "-" : Topology.id(topology.master().node()),
            topology.epoch(),
            one.down() ? "disconnected" : "connected",
            isMaster(one) ? " 0-" + LAST_SLOT : "");
  }
}
