package io.raftwood.cluster.machine;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cluster.CacheMember;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.ClusterMapCodec;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.user.Users;
import io.raftwood.level.Feature;
import io.raftwood.peer.NodeAddress;
import io.raftwood.storage.ClusterRow;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;

/** The rows of {@link ClusterMachine}. Apply thread only. */
final class ClusterState {
  private final StorageBatch batch;

  ClusterState(StorageBatch batch) {
    this.batch = batch;
  }

  /** The encoded map; empty bytes before the cluster is formed. */
  static Bytes encodedMap(StorageView view) {
    return view.get(ClusterRow.MAP.key()).orElse(Bytes.EMPTY);
  }

  Optional<ClusterMap> map() {
    try {
      return batch.get(ClusterRow.MAP.key()).map(ClusterMapCodec::decode);
    } catch (MalformedBytesException e) {
      throw new StorageException("the cluster map's row cannot be decoded", e);
    }
  }

  void store(ClusterMap map) {
    batch.put(ClusterRow.MAP.key(), ClusterMapCodec.encode(map));
  }

  /** Stores {@code map} with its epoch raised by one. */
  ClusterMap storeChanged(ClusterMap map, List<NodeRecord> nodes, List<GroupRecord> groups) {
    ClusterMap changed = map.with(nodes, groups).next();
    store(changed);
    return changed;
  }

  /** Stores {@code map} with another cache, its groups, and its epoch raised by one. */
  ClusterMap storeChanged(ClusterMap map, List<GroupRecord> groups, CacheRoster cache) {
    ClusterMap changed = map.with(map.nodes(), groups).with(cache).next();
    store(changed);
    return changed;
  }

  /** The encoded users; empty bytes before there was one. */
  static Bytes encodedUsers(StorageView view) {
    return view.get(ClusterRow.USERS.key()).orElse(Bytes.EMPTY);
  }

  Users users() {
    try {
      return Users.decode(batch.get(ClusterRow.USERS.key()).orElse(Bytes.EMPTY));
    } catch (MalformedBytesException e) {
      throw new StorageException("the users' row cannot be decoded", e);
    }
  }

  void store(Users users) {
    batch.put(ClusterRow.USERS.key(), users.encode());
  }

  TableIds tableIds() {
    try {
      return TableIds.decode(batch.get(ClusterRow.TABLE_IDS.key()));
    } catch (MalformedBytesException e) {
      throw new StorageException("the table ids' row cannot be decoded", e);
    }
  }

  void store(TableIds ids) {
    batch.put(ClusterRow.TABLE_IDS.key(), ids.encode());
  }

  boolean retired(String incarnation) {
    return batch.get(retiredKey(incarnation)).isPresent();
  }

  /**
   * Retires {@code node} and its cache incarnation, and records which indexes were used and which
   * certificates were revoked.
   */
  void bury(NodeRecord node, Optional<CacheMember> memory, int level) {
    if (Feature.LASTING_REVOCATIONS.isEnabledAt(level)
        && node.certificatesFrom() != certificatesFrom(node.name())) {
      batch.put(
          revocationKey(node.name()), new ByteWriter().varint(node.certificatesFrom()).toBytes());
    }
    if (node.registered()) {
      retire(node.incarnation(), node.name());
    }
    memory.ifPresent(member -> retire(member.incarnation(), node.name()));
    int memories = memory.map(member -> member.index() + 1).orElse(0);
    int lives = node.registered() ? node.index() + 1 : node.index();
    storeNextIndex(node.name(), node.raft(), Math.max(lives, memories));
  }

  /** The {@link NodeRecord#certificatesFrom} of the last removed node called {@code name}, or 0. */
  long certificatesFrom(String name) {
    return batch.get(revocationKey(name)).map(row -> new ByteReader(row).varint()).orElse(0L);
  }

  private static Bytes revocationKey(String name) {
    return new ByteWriter().raw(ClusterRow.REVOCATION.key()).text(name).toBytes();
  }

  /** Remembers that {@code incarnation}, once of the node {@code name}, is gone for good. */
  void retire(String incarnation, String name) {
    batch.put(retiredKey(incarnation), Bytes.utf8(name));
  }

  /**
   * The index of the first incarnation and cache incarnation of a node called {@code name} at
   * {@code raft}: higher than any used before under that name or at that address.
   */
  int nextIndex(String name, NodeAddress raft) {
    return Math.max(nextIndex(name), nextIndex(raft.toString()));
  }

  private int nextIndex(String key) {
    return batch
        .get(nextIndexKey(key))
        .map(row -> new ByteReader(row).count(Integer.MAX_VALUE))
        .orElse(0);
  }

  /** Remembers that the indexes below {@code next} were used by that name and at that address. */
  void storeNextIndex(String name, NodeAddress raft, int next) {
    for (String key : List.of(name, raft.toString())) {
      batch.put(nextIndexKey(key), new ByteWriter(5).varint(next).toBytes());
    }
  }

  private static Bytes nextIndexKey(String key) {
    return new ByteWriter().raw(ClusterRow.NEXT_INDEX.key()).text(key).toBytes();
  }

  private static Bytes retiredKey(String incarnation) {
    return ClusterRow.RETIRED.key().concat(ClusterFields.ID.encode(incarnation));
  }
}
