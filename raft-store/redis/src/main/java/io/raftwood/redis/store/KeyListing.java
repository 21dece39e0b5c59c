package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.DatabaseCodec;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongConsumer;

/** Executes a {@link RedisListing} across all groups, which must be known. Nothing blocks. */
record KeyListing(
    GroupClient client, KvGroups groups, RequestOptions options, LongConsumer memory) {

  /** Fails as {@link KvGroups#query}. */
  CompletableFuture<Replicated<RedisReply>> reply(RedisListing listing) {
    if (listing instanceof RedisListing.Keys keys) {
      return bounded(KeySearch.search(client, groups, keys.pattern(), options, memory));
    }
    if (listing instanceof RedisListing.Scan scan) {
      return bounded(new SlotScan(client, groups, scan, options, memory).step());
    }
    if (listing instanceof RedisListing.Sizes) {
      return groups.replanning(options, this::sizes);
    }
    return listing instanceof RedisListing.Size ? groups.replanning(options, this::size) : anyKey();
  }

  private CompletableFuture<Replicated<RedisReply>> sizes(RequestOptions planned) {
    Query query = new Query(Family.REDIS.id(), DatabaseCodec.SIZES);
    return groups.groups().stream()
        .map(group ->
            client
                .read(group.slots().from(), query, planned)
                .thenApply(done -> RedisReplyCodec.decode(done.value())))
        .reduce((one, other) -> one.thenCombine(other, KeyListing::sums))
        .orElseThrow()
        .thenApply(sums -> new Replicated<>(sums, -1, false));
  }

  /** Adds two arrays of numbers. */
  private static RedisReply sums(RedisReply one, RedisReply other) {
    List<RedisReply> sums = new ArrayList<>(((RedisReply.Array) one).replies());
    for (int i = 0; i < sums.size(); i++) {
      long first = ((RedisReply.Number) sums.get(i)).number();
      long second = ((RedisReply.Number) ((RedisReply.Array) other).replies().get(i)).number();
      sums.set(i, new RedisReply.Number(first + second));
    }
    return new RedisReply.Array(sums);
  }

  /** A pattern that takes too many steps is a refusal, not a failure. */
  private static CompletableFuture<Replicated<RedisReply>> bounded(
      CompletableFuture<Replicated<RedisReply>> search) {
    return search.exceptionallyCompose(failure -> {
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
      sum = sum.thenCombine(size(group, planned), KeyListing::plus);
    }
    return sum;
  }

  private CompletableFuture<Replicated<RedisReply>> size(
      KvGroups.Group group, RequestOptions planned) {
    return groups
        .query(group.name(), new KvQuery.CountAll(), planned)
        .thenApply(KeyListing::keys)
        .thenCombine(ObjectScan.count(client, group.slots().from(), planned), KeyListing::plus);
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

  private CompletableFuture<Replicated<RedisReply>> anyKey() {
    return groups.replanning(
        options, planned -> shuffled(planned).thenCompose(order -> pick(order, planned)));
  }

  /** The groups in a random order, in which each is first by its share of the keys. */
  private CompletableFuture<List<KvGroups.Group>> shuffled(RequestOptions planned) {
    List<KvGroups.Group> all = groups.groups();
    if (all.size() == 1) {
      return CompletableFuture.completedFuture(all);
    }
    Map<KvGroups.Group, CompletableFuture<Double>> draws = new HashMap<>();
    for (KvGroups.Group group : all) {
      double draw = ThreadLocalRandom.current().nextExponential();
      draws.put(
          group,
          size(group, planned)
              .thenApply(size -> draw / ((RedisReply.Number) size.value()).number()));
    }
    return CompletableFuture.allOf(draws.values().toArray(CompletableFuture[]::new))
        .thenApply(done ->
            all.stream().sorted(Comparator.comparing(group -> draws.get(group).join())).toList());
  }

  /** A key of the first of these groups that has a live one. */
  private CompletableFuture<Replicated<RedisReply>> pick(
      List<KvGroups.Group> order, RequestOptions planned) {
    Bytes query =
        RedisReadCodec.encode(new ObjectRead.PickName(ThreadLocalRandom.current().nextLong()));
    return client
        .read(order.get(0).slots().from(), new Query(Family.REDIS.id(), query), planned)
        .thenComposeAsync(
            done -> {
              RedisReply key = RedisReplyCodec.decode(done.value());
              return key.equals(RedisReply.NIL) && order.size() > 1
                  ? pick(order.subList(1, order.size()), planned)
                  : CompletableFuture.completedFuture(new Replicated<>(key, -1, done.stale()));
            },
            options.executor());
  }
}
