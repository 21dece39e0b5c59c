package io.raftwood.server.response;

import io.raftwood.cluster.NodeRecord;
import java.util.Optional;

/** The members with which a node begins in every response. */
public record NodeLocation(String name, String http, Optional<String> zone) {
  public static NodeLocation of(NodeRecord node) {
    return new NodeLocation(
        node.name(),
        node.http().toString(),
        Optional.of(node.zone()).filter(zone -> !zone.isEmpty()));
  }
}
