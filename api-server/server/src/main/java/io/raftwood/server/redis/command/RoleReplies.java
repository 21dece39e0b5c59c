package io.raftwood.server.redis.command;

import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.PortMode.Replication;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** A node's role in {@code ROLE} and {@code INFO}. No replica lags, so all offsets are 0. */
final class RoleReplies {
  private RoleReplies() {}

  static RespReply role(Replication role) {
    return role.master().map(RoleReplies::replicaOf).orElseGet(() -> masterOf(role.replicas()));
  }

  private static RespReply replicaOf(InetSocketAddress master) {
    return out -> {
      out.array(5);
      out.bulk("slave");
      out.bulk(master.getHostString());
      out.number(master.getPort());
      out.bulk("connected");
      out.number(0);
    };
  }

  private static RespReply masterOf(List<InetSocketAddress> replicas) {
    return out -> {
      out.array(3);
      out.bulk("master");
      out.number(0);
      out.array(replicas.size());
      for (InetSocketAddress replica : replicas) {
        out.array(3);
        out.bulk(replica.getHostString());
        out.bulk(Integer.toString(replica.getPort()));
        out.bulk("0");
      }
    };
  }

  /** The lines of the section {@code Replication}. */
  static List<String> info(Replication role) {
    List<String> lines = new ArrayList<>();
    lines.add(role.master().isPresent() ? "role:slave" : "role:master");
    role.master()
        .ifPresent(master -> {
          lines.add("master_host:" + master.getHostString());
          lines.add("master_port:" + master.getPort());
          lines.add("master_link_status:up");
        });
    lines.add("connected_slaves:" + role.replicas().size());
    for (int i = 0; i < role.replicas().size(); i++) {
      InetSocketAddress replica = role.replicas().get(i);
      lines.add(
          "slave%s:ip=%s,port=%s,state=online,offset=0,lag=0"
              .formatted(i, replica.getHostString(), replica.getPort()));
    }
    return lines;
  }
}
