package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.ObjectType;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.SlotRange;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The names of the objects of all groups by slot, some at a time. A cluster whose level has no
 * objects has none. For one command.
 */
final class ObjectScan {
  private static final RedisReply NONE = new RedisReply.Array(List.of(RedisReply.NIL));

  private final GroupClient client;
  private final RequestOptions options;
  private final Optional<ObjectType> type;
  private final Iterator<SlotRange> rest;
  private Optional<SlotRange> slots = Optional.empty();
  private Bytes after = Bytes.EMPTY;
  private boolean stale;

  /**
   * A walk.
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
    this.rest =
        groups.groups().stream()
            .map(group -> group.slots().intersect(slots))
            .filter(common -> !common.isEmpty())
            .iterator();
  }

  boolean hasNext() {
    return slots.isPresent() || rest.hasNext();
  }

  /** Whether an answer was stale. */
  boolean isStale() {
    return stale;
  }

  /** The next names, all of one group; perhaps none. Fails as {@link GroupClient#read}. */
  CompletableFuture<List<Bytes>> next() {
    SlotRange present = slots.orElseGet(rest::next);
    slots = Optional.of(present);
    return ask(
            client,
            present.from(),
            new ObjectRead.ListNames(present, after, type, KvLimits.PAGE_RECORDS_MAX),
            options,
            NONE)
        .thenApply(this::take);
  }

  private List<Bytes> take(Replicated<RedisReply> answer) {
    stale |= answer.stale();
    List<RedisReply> parts = ((RedisReply.Array) answer.value()).replies();
    if (parts.get(0) instanceof RedisReply.Bulk last) {
      after = last.value();
    } else {
      slots = Optional.empty();
      after = Bytes.EMPTY;
    }
    List<Bytes> names = new ArrayList<>(parts.size());
    parts.subList(1, parts.size()).forEach(name -> names.add(((RedisReply.Bulk) name).value()));
    return names;
  }

  /** How many objects the group of {@code slot} has. */
  static CompletableFuture<Replicated<RedisReply>> count(
      GroupClient client, int slot, RequestOptions options) {
    return ask(client, slot, new ObjectRead.CountNames(), options, new RedisReply.Number(0));
  }

  private static CompletableFuture<Replicated<RedisReply>> ask(
      GroupClient client, int slot, ObjectRead query, RequestOptions options, RedisReply none) {
    return client
        .read(slot, new Query(RedisCommand.FAMILY, RedisReadCodec.encode(query)), options)
        .handle(
            (answer, failure) -> {
              if (failure == null) {
                return new Replicated<>(
                    RedisReplyCodec.decode(answer.value()), answer.appliedIndex(), answer.stale());
              }
              Throwable cause =
                  failure instanceof CompletionException ? failure.getCause() : failure;
              if (cause instanceof LevelTooLowException) {
                return new Replicated<>(none, -1, false);
              }
              throw new CompletionException(cause);
            });
  }
}
