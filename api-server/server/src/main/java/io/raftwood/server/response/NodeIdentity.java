package io.raftwood.server.response;

import io.raftwood.cluster.NodeRecord;
import java.util.Optional;

/** The members with which a node begins in every response. */
public record NodeIdentity(String name, String http, Optional<String> zone) {
  public static NodeIdentity of(NodeRecord node) {
    return new NodeIdentity(
        node.name(),
        node.http().toString(),
        Optional.of(node.zone()).filter(zone -> !zone.isEmpty()));
  }
}
