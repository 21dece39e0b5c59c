package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.scan.MergedPage;
import io.raftwood.kv.scan.ScanCursor;
import io.raftwood.kv.scan.Shard;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The names of the objects of all groups by slot, some at a time. For one command. */
final class ObjectScan implements MergedPage.Source<Bytes> {

  private final GroupClient client;

  private final Optional<ObjectType> type;
  private final KvGroups groups;
  private SlotRange slots;
  private int size;
  private RequestOptions options;
  private boolean more = true;
  private Bytes after = Bytes.EMPTY;
  private boolean stale;

  /**
   * Starts a scan.
   *
   * @param slots whose objects are wanted
   * @param type the type that is wanted; empty = all
   */
  ObjectScan(
      GroupClient client,
      KvGroups groups,
      RequestOptions options,
      SlotRange slots,
      Optional<ObjectType> type) {
    this.client = client;
    this.options = options;
    this.type = type;
    this.groups = groups;
    this.slots = slots;
  }

  boolean hasNext() {
    return more;
  }

  boolean isStale() {
    return stale;
  }

  /**
   * The next names, perhaps none: looks at {@code count} objects of a group before {@code endSlot}.
   * Fails as {@link GroupClient#read}.
   */
  CompletableFuture<List<Bytes>> next(int count, int endSlot) {
    size = count;
    slots = new SlotRange(slots.from(), endSlot);
    return groups.replanning(
        options,
        planned -> {
          options = planned;
          return nextOf(Shard.of(groups, Bytes.EMPTY));
        });
  }

  private CompletableFuture<List<Bytes>> nextOf(List<Shard> shards) {
    return (shards.size() == 1
            ? read(shards.get(0), Optional.empty())
            : MergedPage.read(shards, firstSlot(), size, this))
        .thenApply(page -> {
          more = page.last().isPresent();
          after = page.last().map(ScanCursor::nameAt).orElse(after);
          return page.items();
        });
  }

  /** The slot in which the scan goes on. */
  int firstSlot() {
    return after.isEmpty() ? slots.from() : Slot.of(after);
  }

  @Override
  public CompletableFuture<MergedPage.Part<Bytes>> read(Shard shard, Optional<Bytes> last) {
    int end = last.map(place -> ScanCursor.slotOf(place) + 1).orElse(slots.to());
    SlotRange wanted = shard.slots().intersect(new SlotRange(firstSlot(), end));
    if (wanted.isEmpty()) {
      return CompletableFuture.completedFuture(new MergedPage.Part<>(List.of(), Optional.empty()));
    }
    ObjectRead query = new ObjectRead.ListNames(wanted, after, type, size);
    return ask(client, shard.group().slots().from(), query, options).thenApply(this::take);
  }

  @Override
  public Bytes name(Bytes name) {
    return name;
  }

  @Override
  public int bytes(Bytes name) {
    return name.length();
  }

  private MergedPage.Part<Bytes> take(Replicated<RedisReply> reply) {
    stale |= reply.stale();
    List<RedisReply> parts = ((RedisReply.Array) reply.value()).replies();
    return new MergedPage.Part<>(
        parts.stream().skip(1).map(name -> ((RedisReply.Bulk) name).value()).toList(),
        parts.get(0) instanceof RedisReply.Bulk last
            ? Optional.of(ScanCursor.placeOf(last.value()))
            : Optional.empty());
  }

  /** How many objects the group of {@code slot} has. */
  static CompletableFuture<Replicated<RedisReply>> count(
      GroupClient client, int slot, RequestOptions options) {
    return ask(client, slot, new ObjectRead.CountNames(), options);
  }

  private static CompletableFuture<Replicated<RedisReply>> ask(
      GroupClient client, int slot, ObjectRead query, RequestOptions options) {
    return client
        .read(slot, new Query(Family.REDIS.id(), RedisReadCodec.encode(query)), options)
        .thenApply(reply ->
            new Replicated<>(
                RedisReplyCodec.decode(reply.value()), reply.appliedIndex(), reply.stale()));
  }
}
