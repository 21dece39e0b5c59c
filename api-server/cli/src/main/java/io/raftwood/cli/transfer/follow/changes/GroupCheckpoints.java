package io.raftwood.cli.transfer.follow.changes;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.kv.redis.FollowCheckpoints;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.RespCodec;
import io.raftwood.slot.DatabaseKey;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRule;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * For each data group, a key with the offset up to which the group has the source's changes. A
 * script compares and advances it with the writes, so a repeated or late request does nothing. A
 * group is known by its first slot. Methods throw {@link CommandFailedException}; the instance is
 * then outdated. Not thread-safe.
 */
public final class GroupCheckpoints {
  private static final String PREFIX = FollowCheckpoints.PREFIX.toUtf8();
  private static final String OFFSETS = "checkpoints";
  private static final String RULE = "rule";
  private static final Bytes SCRIPT = script();

  private final ClusterCalls cluster;
  private final String id;
  private final SlotRule rule;
  private final NavigableMap<Integer, Bytes> keys = new TreeMap<>();

  /** By group; part of the follower's state. */
  private final JSONObject offsets;

  /** Reads the checkpoints of the follower {@code id}, and keeps {@code state} up to date. */
  public GroupCheckpoints(ClusterCalls cluster, FollowScope scope, String id, JSONObject state) {
    this.cluster = cluster;
    this.id = id;
    state.putIfAbsent(OFFSETS, new JSONObject());
    offsets = state.getJSONObject(OFFSETS);
    // A node's map may be older than the one that was seen before.
    NavigableSet<Integer> known =
        new TreeSet<>(offsets.keySet().stream().map(Integer::valueOf).toList());
    NavigableSet<Integer> groups = new TreeSet<>(known);
    ClusterSummary.ask(cluster.session())
        .groups()
        .forEach(group -> groups.add(group.slots().from()));
    rule = groups.size() == 1 ? SlotRule.WHOLE_NAME : cluster.rule(scope.databases().values());
    if (offsets.size() > 1 && !placesAlike(rule, state.getString(RULE), known)) {
      throw mustStartOver("hash tags or pins have changed");
    }
    state.put(RULE, SlotRule.LAYOUT.encode(rule).toHex());
    long previous = 0;
    for (int group : groups) {
      keys.put(group, keyIn(group));
      if (!offsets.containsKey(Integer.toString(group))) {
        // Split from the group before, which since then has refused each batch with a key of this
        // one.
        cluster.ask(0, "setnx", keys.get(group), previous);
      }
      previous = note(group, cluster.ask(0, "get", keys.get(group)));
    }
  }

  /** Growth moves pins within a group before it splits that, which changes no key's checkpoint. */
  static boolean placesAlike(SlotRule now, String noted, NavigableSet<Integer> groups) {
    SlotRule before = SlotRule.LAYOUT.decode(Bytes.fromHex(noted));
    return now.hashTags() == before.hashTags()
        && now.pins().keySet().equals(before.pins().keySet())
        && now.pins().keySet().stream()
            .allMatch(
                n -> groups.floor(now.pins().get(n)).equals(groups.floor(before.pins().get(n))));
  }

  private static Bytes script() {
    try (InputStream in = GroupCheckpoints.class.getResourceAsStream("apply.lua")) {
      return Bytes.wrap(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Database 0 cannot be pinned and the name has no tag, so it is in that slot under any rule. */
  private Bytes keyIn(int slot) {
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(
            number -> Bytes.utf8(PREFIX + id + ":" + Integer.toString(number, Character.MAX_RADIX)))
        .filter(name -> Slot.of(name) == slot)
        .findFirst()
        .orElseThrow();
  }

  /** Matches the checkpoints of the follower {@code id}, which are in database 0. */
  public static GlobPattern pattern(String id) {
    return new GlobPattern(Bytes.utf8(PREFIX + id + ":*"));
  }

  /** Those of {@code names} that are no follower's checkpoints. */
  public static List<Bytes> others(List<Bytes> names) {
    return names.stream().filter(name -> !name.startsWith(FollowCheckpoints.PREFIX)).toList();
  }

  public static CommandFailedException mustStartOver(String why) {
    return new CommandFailedException(
        ExitCode.FAILED, "following must start over: " + PrintableBytes.escaped(why));
  }

  private long note(int group, RedisReply checkpoint) {
    if (!(checkpoint instanceof RedisReply.Bulk bulk)) {
      throw mustStartOver("the key " + keys.get(group).toUtf8() + " was deleted from the cluster");
    }
    long offset =
        RedisNumbers.whole(bulk.value()).orElseThrow(() -> mustStartOver(bulk.value().toUtf8()));
    if (offset < offset(group)) {
      throw mustStartOver("the cluster has lost changes that it had applied");
    }
    offsets.put(Integer.toString(group), offset);
    return offset;
  }

  Set<Integer> groups() {
    return keys.keySet();
  }

  int groupOf(DatabaseKey key) {
    return keys.floorKey(key.placement(rule));
  }

  /** The offset after the last write that any group has. */
  public long lastWrite() {
    return groups().stream().mapToLong(this::offset).max().orElseThrow();
  }

  long offset(int group) {
    return offsets.getLongValue(Integer.toString(group));
  }

  /**
   * Applies {@code changes}, of which {@code group} has all keys, in as few steps as limits allow.
   */
  void commit(int group, List<SourceChange> changes) {
    long end = changes.getLast().end();
    List<Bytes> call =
        new ArrayList<>(RespCodec.command("eval", SCRIPT, 1, keys.get(group), offset(group), end));
    for (SourceChange change : changes) {
      for (SourceChange.Write write : change.writes()) {
        call.addAll(RespCodec.command(write.database(), write.arguments().size()));
        call.addAll(write.arguments());
      }
    }
    RedisReply checkpoint;
    try {
      checkpoint = cluster.run(0, List.of(call)).get(0);
    } catch (CommandFailedException e) {
      if (ClusterCalls.isTransient(e)) {
        throw e;
      }
      if (changes.size() == 1) {
        throw SourceChange.refusal(changes.get(0).name(), e.token(), e.reason());
      }
      commit(group, changes.subList(0, changes.size() / 2));
      commit(group, changes.subList(changes.size() / 2, changes.size()));
      return;
    }
    if (note(group, checkpoint) != end) {
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE, "an earlier request has taken effect meanwhile");
    }
  }
}
