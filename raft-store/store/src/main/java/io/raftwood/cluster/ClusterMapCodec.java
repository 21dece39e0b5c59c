package io.raftwood.cluster;

import static io.raftwood.cluster.ClusterFields.ADDRESS;
import static io.raftwood.cluster.ClusterFields.ID;
import static io.raftwood.cluster.ClusterFields.NAME;
import static io.raftwood.cluster.ClusterFields.SEAT;
import static io.raftwood.cluster.ClusterFields.STANDING;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Fields;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The cluster map as bytes: format byte, cluster id, epoch, nodes, groups, cache ({@code
 * docs/internals/formats}). Equal maps have equal bytes.
 *
 * <p>The second format adds from when on each node's certificates count, the third the sharding,
 * and the fourth zones, healing and the switch for JSON. A map that needs none of these has the
 * first one, which builds of the first feature levels read, too.
 */
public final class ClusterMapCodec {
  private static final Layout<NodeRecord> NODE =
      f ->
          new NodeRecord(
              f.field(NodeRecord::name, NAME),
              f.field(NodeRecord::http, ADDRESS),
              f.field(NodeRecord::raft, ADDRESS),
              f.field(NodeRecord::incarnation, ID),
              f.count(NodeRecord::index, 0, Integer.MAX_VALUE),
              f.counter(NodeRecord::starts),
              f.field(NodeRecord::standing, STANDING));

  private static final Layout<GroupRecord> GROUP =
      f ->
          new GroupRecord(
              f.text(GroupRecord::name),
              f.u16(GroupRecord::firstSlot),
              f.u16(GroupRecord::endSlot),
              f.list(GroupRecord::voters, NAME),
              f.list(GroupRecord::learners, NAME));

  private static final Layout<CacheMember> CACHE_MEMBER =
      f ->
          new CacheMember(
              f.text(CacheMember::node),
              f.field(CacheMember::incarnation, ID),
              f.count(CacheMember::index, 0, Integer.MAX_VALUE));

  private static final Layout<CacheGroup> CACHE_GROUP =
      f ->
          new CacheGroup(
              f.text(CacheGroup::base),
              f.counter(CacheGroup::epoch),
              f.list(CacheGroup::founders, SEAT),
              f.list(CacheGroup::seated, SEAT),
              f.list(CacheGroup::next, SEAT));

  private static final Layout<CacheRoster> CACHE =
      f ->
          new CacheRoster(
              f.list(CacheRoster::members, CACHE_MEMBER), f.list(CacheRoster::groups, CACHE_GROUP));

  private static final Layout<ClusterMap> FIRST_FORMAT =
      f ->
          new ClusterMap(
              f.field(ClusterMap::clusterId, ID),
              f.counter(ClusterMap::epoch),
              f.list(ClusterMap::nodes, NODE),
              f.list(ClusterMap::groups, GROUP),
              f.field(ClusterMap::cache, CACHE));

  /** The tag is the number of the format. */
  private static final Layout<ClusterMap> LAYOUT =
      Variants.of(ClusterMap.class)
          .add(
              4,
              ClusterMap.class,
              map ->
                  !map.leaderZones().isEmpty()
                      || map.json()
                      || !map.healing().equals(HealingPolicy.UNDECIDED)
                      || map.nodes().stream().anyMatch(node -> !node.zone().isEmpty()),
              ClusterMapCodec::withZones)
          .add(
              3,
              ClusterMap.class,
              map -> !map.sharding().equals(Sharding.INITIAL),
              ClusterMapCodec::withSharding)
          .add(
              2,
              ClusterMap.class,
              map -> map.nodes().stream().anyMatch(node -> node.certificatesFrom() > 0),
              ClusterMapCodec::withCertificates)
          .add(1, ClusterMap.class, FIRST_FORMAT);

  /** A map as a field of a message: after its length, which is 0 when there is none. */
  public static final Layout<Optional<ClusterMap>> MAP_OR_NONE =
      f -> {
        Bytes bytes = f.sized(map -> map.map(LAYOUT::encode).orElse(Bytes.EMPTY));
        return bytes.isEmpty() ? Optional.empty() : Optional.of(decode(bytes));
      };

  private ClusterMapCodec() {}

  public static Bytes encode(ClusterMap map) {
    return LAYOUT.encode(map);
  }

  /** Throws {@link MalformedBytesException}, and nothing else, when the bytes are no map. */
  public static ClusterMap decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }

  private static ClusterMap withCertificates(Fields<ClusterMap> f) {
    ClusterMap map = FIRST_FORMAT.fields(f);
    List<NodeRecord> nodes = new ArrayList<>();
    for (NodeRecord node : map.nodes()) {
      nodes.add(node.withCertificatesFrom(f.counter(unused -> node.certificatesFrom())));
    }
    return new ClusterMap(map.clusterId(), map.epoch(), nodes, map.groups(), map.cache());
  }

  private static ClusterMap withSharding(Fields<ClusterMap> f) {
    return withCertificates(f).with(f.field(ClusterMap::sharding, Sharding.LAYOUT));
  }

  private static ClusterMap withZones(Fields<ClusterMap> f) {
    ClusterMap map = withSharding(f);
    List<NodeRecord> nodes = new ArrayList<>();
    for (int at = 0; at < map.nodes().size(); at++) {
      int position = at;
      nodes.add(map.nodes().get(at).withZone(f.text(whole -> whole.nodes().get(position).zone())));
    }
    return map.with(nodes, map.groups())
        .withLeaderZones(f.list(ClusterMap::leaderZones, NAME))
        .with(f.field(ClusterMap::healing, HealingPolicy.LAYOUT))
        .withJson(f.flag(ClusterMap::json));
  }
}
