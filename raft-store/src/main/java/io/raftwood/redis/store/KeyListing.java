package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.scan.ClusterScan;
import io.raftwood.kv.scan.ScanCursor;
import io.raftwood.kv.scan.StepLoop;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.Slot;
import io.raftwood.raft.SlotRange;
import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.DatabaseCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongConsumer;

/** Executes a {@link RedisListing} across all groups, which must be known. Nothing blocks. */
record KeyListing(
    GroupClient client, KvGroups groups, RequestOptions options, LongConsumer memory) {
  /** The sample size from which {@code RANDOMKEY} chooses. */
  private static final int CHOICE = 100;

  /** Fails as {@link KvGroups#query}. */
  CompletableFuture<Replicated<RedisReply>> reply(RedisListing listing) {
    if (listing instanceof RedisListing.Keys keys) {
      return bounded(KeySearch.search(client, groups, keys.pattern(), options, memory));
    }
    if (listing instanceof RedisListing.Scan scan) {
      return bounded(SlotScan.scan(client, groups, scan, options, memory));
    }
    if (listing instanceof RedisListing.Sizes) {
      return groups.replanning(options, this::sizes);
    }
    return listing instanceof RedisListing.Size ? groups.replanning(options, this::size) : anyKey();
  }

  private CompletableFuture<Replicated<RedisReply>> sizes(RequestOptions planned) {
    Query query = new Query(RedisCommand.FAMILY, DatabaseCodec.SIZES);
    return groups.groups().stream()
        .map(
            group ->
                client
                    .read(group.slots().from(), query, planned)
                    .thenApply(done -> RedisReplyCodec.decode(done.value())))
        .reduce((one, other) -> one.thenCombine(other, KeyListing::sums))
        .orElseThrow()
        .thenApply(sums -> new Replicated<>(sums, -1, false));
  }

  /** Adds two arrays of numbers; a sum is -1 if a part is. */
  private static RedisReply sums(RedisReply one, RedisReply other) {
    List<RedisReply> sums = new ArrayList<>(((RedisReply.Array) one).replies());
    for (int i = 0; i < sums.size(); i++) {
      long first = ((RedisReply.Number) sums.get(i)).number();
      long second = ((RedisReply.Number) ((RedisReply.Array) other).replies().get(i)).number();
      sums.set(i, new RedisReply.Number(first < 0 || second < 0 ? -1 : first + second));
    }
    return new RedisReply.Array(sums);
  }

  /** A pattern that takes too many steps is a refusal, not a failure. */
  private static CompletableFuture<Replicated<RedisReply>> bounded(
      CompletableFuture<Replicated<RedisReply>> search) {
    return search.exceptionallyCompose(
        failure -> {
          Throwable cause = Futures.cause(failure);
          return cause instanceof WorkAccount.ExceededException
              ? CompletableFuture.completedFuture(new Replicated<>(LimitErrors.WORK, -1, false))
              : search;
        });
  }

  private CompletableFuture<Replicated<RedisReply>> size(RequestOptions planned) {
    CompletableFuture<Replicated<RedisReply>> sum =
        CompletableFuture.completedFuture(new Replicated<>(new RedisReply.Number(0), -1, false));
    for (KvGroups.Group group : groups.groups()) {
      sum =
          sum.thenCombine(
                  groups
                      .query(group.name(), new KvQuery.CountAll(), planned)
                      .thenApply(KeyListing::keys),
                  KeyListing::plus)
              .thenCombine(
                  ObjectScan.count(client, group.slots().from(), planned), KeyListing::plus);
    }
    return sum;
  }

  private static Replicated<RedisReply> keys(Replicated<KvResult> counted) {
    long keys = ((KvResult.Totals) counted.value()).keys().count();
    return new Replicated<>(new RedisReply.Number(keys), -1, counted.stale());
  }

  private static Replicated<RedisReply> plus(
      Replicated<RedisReply> sum, Replicated<RedisReply> more) {
    long all =
        ((RedisReply.Number) sum.value()).number() + ((RedisReply.Number) more.value()).number();
    return new Replicated<>(new RedisReply.Number(all), -1, sum.stale() || more.stale());
  }

  /** A random key from a random slot on, wrapping around to slot 0. */
  private CompletableFuture<Replicated<RedisReply>> anyKey() {
    int slot = ThreadLocalRandom.current().nextInt(Slot.COUNT);
    return anyKey(slot)
        .thenCompose(
            found ->
                found.value().equals(RedisReply.NIL)
                    ? anyKey(0)
                    : CompletableFuture.completedFuture(found));
  }

  private CompletableFuture<Replicated<RedisReply>> anyKey(int slot) {
    ObjectScan objects =
        new ObjectScan(client, groups, options, new SlotRange(slot, Slot.COUNT), Optional.empty());
    List<Bytes> names = new ArrayList<>();
    return StepLoop.run(
            () ->
                objects
                    .next()
                    .thenApply(
                        found -> {
                          names.addAll(found.subList(0, Math.min(CHOICE, found.size())));
                          return names.isEmpty() && objects.hasNext();
                        }))
        .thenCombine(
            firstKeys(ScanCursor.atSlot(slot)),
            (done, page) -> {
              page.value().records().forEach(key -> names.add(key.id().name()));
              return new Replicated<>(oneOf(names), -1, page.stale() || objects.isStale());
            });
  }

  /** The first page that has keys, or the last one. */
  private CompletableFuture<Replicated<ClusterScan.Page>> firstKeys(ScanCursor from) {
    return ClusterScan.page(groups, ClusterScan.Request.ofKeys(from, CHOICE), options)
        .thenCompose(
            page ->
                page.value().records().isEmpty() && page.value().next().isPresent()
                    ? CompletableFuture.completedFuture(page.value().next().get())
                        .thenComposeAsync(this::firstKeys, options.executor())
                    : CompletableFuture.completedFuture(page));
  }

  private static RedisReply oneOf(List<Bytes> names) {
    return names.isEmpty()
        ? RedisReply.NIL
        : new RedisReply.Bulk(names.get(ThreadLocalRandom.current().nextInt(names.size())));
  }
}
