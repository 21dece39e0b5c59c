package io.raftwood.membership.join;

import static io.raftwood.cluster.ClusterFields.ID;
import static io.raftwood.cluster.ClusterFields.NAME;
import static io.raftwood.cluster.ClusterMapCodec.MAP_OR_NONE;
import static io.raftwood.cluster.formation.FormationCodec.FORMATION;
import static io.raftwood.cluster.formation.FormationCodec.PLAN;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.cluster.formation.Formation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes the handshake's messages: format byte, fields. Decoding is total. */
public final class HelloCodec {
  private static final Layout<NodeIdentity> IDENTITY =
      f -> {
        String name = f.field(NodeIdentity::name, NAME);
        String incarnation = f.field(NodeIdentity::incarnation, ID);
        long starts = f.counter(NodeIdentity::starts);
        FormationPhase phase = FormationPhase.of(f.u8(identity -> identity.phase().tag()));
        int index = f.count(NodeIdentity::index, 0, Integer.MAX_VALUE);
        Optional<Formation> formation =
            phase == FormationPhase.NEW
                ? Optional.empty()
                : Optional.of(f.field(identity -> identity.formation().orElseThrow(), FORMATION));
        return new NodeIdentity(name, incarnation, starts, phase, index, formation);
      };

  private static final Layout<Map.Entry<String, Long>> COMMIT =
      f -> Map.entry(f.text(Map.Entry::getKey), f.counter(Map.Entry::getValue));

  /** In the order of the groups' names. */
  private static final Layout<Map<String, Long>> COMMITS =
      f -> {
        Map<String, Long> commits = new TreeMap<>();
        f.list(all -> List.copyOf(new TreeMap<>(all).entrySet()), COMMIT)
            .forEach(commit -> commits.put(commit.getKey(), commit.getValue()));
        return commits;
      };

  private static final Layout<HelloRequest> REQUEST =
      Layout.inFormat(
          1,
          f ->
              new HelloRequest(
                  f.field(HelloRequest::identity, IDENTITY), f.field(HelloRequest::plan, PLAN)));

  private static final Layout<HelloResponse> REPLY =
      Layout.inFormat(
          1,
          f ->
              new HelloResponse(
                  f.field(HelloResponse::identity, IDENTITY),
                  f.oneOf(HelloResponse::serving, List.of(false, true)),
                  f.field(HelloResponse::plan, PLAN),
                  f.field(HelloResponse::map, MAP_OR_NONE),
                  f.field(HelloResponse::reportedCommits, COMMITS)));

  private HelloCodec() {}

  public static Bytes encode(HelloRequest request) {
    return REQUEST.encode(request);
  }

  public static HelloRequest decodeRequest(Bytes bytes) {
    return REQUEST.decode(bytes);
  }

  public static Bytes encode(HelloResponse reply) {
    return REPLY.encode(reply);
  }

  public static HelloResponse decodeReply(Bytes bytes) {
    return REPLY.decode(bytes);
  }
}
