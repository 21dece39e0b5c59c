package io.raftwood.membership.meta;

import static io.raftwood.cluster.ClusterFields.ID;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterCommandCodec;
import java.util.Optional;

/**
 * A request to the meta group's leader to propose a command.
 *
 * @param clusterId the cluster it is meant for
 * @param idempotencyKey see {@link io.raftwood.raft.Command#idempotencyKey}
 * @param command what to propose
 */
public record ClusterCommandRequest(
    String clusterId, Optional<Bytes> idempotencyKey, ClusterCommand command) {
  private static final Layout<Optional<Bytes>> KEY_OR_NONE =
      f -> Optional.of(f.sized(key -> key.orElse(Bytes.EMPTY))).filter(key -> !key.isEmpty());

  private static final Layout<ClusterCommandRequest> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new ClusterCommandRequest(
                  f.field(ClusterCommandRequest::clusterId, ID),
                  f.field(ClusterCommandRequest::idempotencyKey, KEY_OR_NONE),
                  f.embedded(ClusterCommandRequest::command, ClusterCommandCodec.LAYOUT)));

  public Bytes encode() {
    return LAYOUT.encode(this);
  }

  public static ClusterCommandRequest decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }
}
