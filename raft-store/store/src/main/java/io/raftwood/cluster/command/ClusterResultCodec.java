package io.raftwood.cluster.command;

import static io.raftwood.cluster.ClusterFields.ID;
import static io.raftwood.cluster.ClusterFields.NAME;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.Variants;
import io.raftwood.cluster.command.ClusterResult.Accepted;
import io.raftwood.cluster.command.ClusterResult.EpochMismatch;
import io.raftwood.cluster.command.ClusterResult.InvalidPlacement;
import io.raftwood.cluster.command.ClusterResult.NotFormed;
import io.raftwood.cluster.command.ClusterResult.OtherCluster;
import io.raftwood.cluster.command.ClusterResult.Registered;
import io.raftwood.cluster.command.ClusterResult.RolledBack;
import io.raftwood.cluster.command.ClusterResult.Superseded;
import io.raftwood.cluster.command.ClusterResult.TableIdRefusal;
import io.raftwood.cluster.command.ClusterResult.TableIdRefused;
import io.raftwood.cluster.command.ClusterResult.UnknownNode;
import io.raftwood.cluster.command.ClusterResult.UserRefusal;
import io.raftwood.cluster.command.ClusterResult.UserRefused;
import java.util.List;

/** Encodes the meta group's results, as specified in {@code docs/internals/formats}. */
public final class ClusterResultCodec {
  public static final Layout<ClusterResult> LAYOUT =
      Variants.of(ClusterResult.class)
          .add(
              1,
              Accepted.class,
              f -> new Accepted(f.counter(Accepted::epoch), f.flag(Accepted::changed)))
          .add(
              2,
              Registered.class,
              f ->
                  new Registered(
                      f.count(Registered::index, 0, Integer.MAX_VALUE),
                      f.counter(Registered::epoch)))
          .add(3, NotFormed.class, f -> new NotFormed())
          .add(4, OtherCluster.class, f -> new OtherCluster(f.field(OtherCluster::clusterId, ID)))
          .add(5, UnknownNode.class, f -> new UnknownNode(f.field(UnknownNode::name, NAME)))
          .add(6, Superseded.class, f -> new Superseded(f.field(Superseded::current, ID)))
          .add(7, RolledBack.class, f -> new RolledBack(f.counter(RolledBack::recorded)))
          .add(8, EpochMismatch.class, f -> new EpochMismatch(f.counter(EpochMismatch::current)))
          .add(
              9,
              InvalidPlacement.class,
              f -> new InvalidPlacement(f.text(InvalidPlacement::reason)))
          .add(
              20,
              UserRefused.class,
              f -> new UserRefused(f.oneOf(UserRefused::reason, List.of(UserRefusal.values()))))
          .add(
              21,
              TableIdRefused.class,
              f ->
                  new TableIdRefused(
                      f.oneOf(TableIdRefused::reason, List.of(TableIdRefusal.values()))))
          .exhaustive()
          .inFormat(1);

  private ClusterResultCodec() {}

  public static Bytes encode(ClusterResult result) {
    return LAYOUT.encode(result);
  }

  /** Throws {@link MalformedBytesException}, and nothing else, when the bytes are no result. */
  public static ClusterResult decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }
}
