package io.raftwood.membership.meta;

import static io.raftwood.cluster.ClusterFields.TEXT_OR_NONE;
import static io.raftwood.cluster.ClusterMapCodec.MAP_OR_NONE;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.Variants;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ClusterResultCodec;
import java.util.List;
import java.util.Optional;

/** The reply to {@link ClusterCommandRequest}. */
public sealed interface ClusterCommandReply {
  /**
   * The command is committed and applied.
   *
   * @param result what it came to
   * @param map the cluster map afterwards
   */
  record Decided(ClusterResult result, Optional<ClusterMap> map) implements ClusterCommandReply {}

  /** Nothing was proposed here; {@code leader} leads the meta group, if known. */
  record Elsewhere(Optional<String> leader) implements ClusterCommandReply {}

  /**
   * The command failed.
   *
   * @param message why
   * @param certainlyNotApplied whether it certainly had no effect
   */
  record Failed(String message, boolean certainlyNotApplied) implements ClusterCommandReply {}

  /** Encodes replies: format byte, tag, fields. Decoding is total. */
  final class Codec {
    private static final Layout<ClusterCommandReply> LAYOUT =
        Variants.of(ClusterCommandReply.class)
            .add(
                1,
                Decided.class,
                f ->
                    new Decided(
                        f.embedded(Decided::result, ClusterResultCodec.LAYOUT),
                        f.field(Decided::map, MAP_OR_NONE)))
            .add(2, Elsewhere.class, f -> new Elsewhere(f.field(Elsewhere::leader, TEXT_OR_NONE)))
            .add(
                3,
                Failed.class,
                f ->
                    new Failed(
                        f.text(Failed::message),
                        f.oneOf(Failed::certainlyNotApplied, List.of(false, true))))
            .exhaustive()
            .inFormat(1);

    private Codec() {}

    public static Bytes encode(ClusterCommandReply reply) {
      return LAYOUT.encode(reply);
    }

    /** Throws {@link MalformedBytesException}, and nothing else, when the bytes are no reply. */
    public static ClusterCommandReply decode(Bytes bytes) {
      return LAYOUT.decode(bytes);
    }
  }
}
