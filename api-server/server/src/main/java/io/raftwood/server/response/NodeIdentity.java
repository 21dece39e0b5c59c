package io.raftwood.server.response;

import io.raftwood.cluster.NodeRecord;

/** The members with which a node begins in every response. */
public record NodeIdentity(String name, String http) {
  public static NodeIdentity of(NodeRecord node) {
    return new NodeIdentity(node.name(), node.http().toString());
  }
}
