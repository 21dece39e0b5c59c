package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.scan.ClusterRangeScan;
import io.raftwood.kv.scan.StepLoop;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/** All names that match a pattern: keys in the order of names, then objects. For one command. */
final class KeySearch {
  private static final RedisReply TOO_SLOW =
      RedisReply.Error.of("KEYS takes longer than http.request-timeout: use SCAN");

  private final KvGroups groups;
  private final GlobPattern pattern;
  private final RequestOptions options;
  private final LongConsumer memory;
  private final List<RedisReply> matching = new ArrayList<>();
  private final long grantedNanos;
  private NameRange rest;
  private long bytes;
  private boolean stale;

  /** Whether pages were still arriving in the second half of the request's time. */
  private boolean slow;

  private KeySearch(
      KvGroups groups, GlobPattern pattern, RequestOptions options, LongConsumer memory) {
    this.memory = memory;
    this.groups = groups;
    this.pattern = pattern;
    this.options = options;
    this.grantedNanos = options.deadline().remainingNanos();
    this.rest = NameRange.prefix(pattern.prefix());
  }

  /** Fails as {@link KvGroups#query}. */
  static CompletableFuture<Replicated<RedisReply>> search(
      GroupClient client,
      KvGroups groups,
      GlobPattern pattern,
      RequestOptions options,
      LongConsumer memory) {
    KeySearch search = new KeySearch(groups, pattern, options, memory);
    ObjectScan objects = new ObjectScan(client, groups, options, SlotRange.ALL, Optional.empty());
    return StepLoop.run(search::step)
        .thenCompose(done -> StepLoop.run(() -> search.objects(objects)))
        .thenApply(done -> new Replicated<>(search.reply(), -1, search.stale))
        .exceptionallyCompose(search::failed);
  }

  /** Clients retry after an outage, but a search that is too slow would only time out again. */
  private CompletableFuture<Replicated<RedisReply>> failed(Throwable failure) {
    return slow && Futures.cause(failure) instanceof GroupUnavailableException
        ? CompletableFuture.completedFuture(new Replicated<>(TOO_SLOW, -1, stale))
        : CompletableFuture.failedFuture(failure);
  }

  private CompletableFuture<Boolean> step() {
    ClusterRangeScan.Request page =
        new ClusterRangeScan.Request(Bytes.EMPTY, rest, false, KvLimits.PAGE_RECORDS_MAX, false);
    return ClusterRangeScan.page(groups, page, options).thenApply(this::take);
  }

  /** Takes a page; whether to ask for the next one. */
  private boolean take(Replicated<ClusterRangeScan.Page> page) {
    stale |= page.stale();
    take(page.value().records().stream().map(named -> named.record().name()).toList());
    Optional<Bytes> last = page.value().last();
    last.ifPresent(name -> rest = rest.behind(name, false));
    return last.isPresent() && !isTooLong();
  }

  /** Each page has an account of its own: the request's deadline bounds how many there are. */
  private void take(List<Bytes> names) {
    WorkAccount account = WorkAccount.of(WorkAccount.QUERY_MAX);
    names.forEach(name -> take(name, account));
    slow = options.deadline().remainingNanos() <= grantedNanos / 2;
  }

  private void take(Bytes name, WorkAccount account) {
    if (pattern.matches(name, account::steps)) {
      memory.accept(name.length() + RedisLimits.REPLY_OVERHEAD);
      matching.add(new RedisReply.Bulk(name));
      bytes += name.length() + RedisLimits.REPLY_OVERHEAD;
    }
  }

  private CompletableFuture<Boolean> objects(ObjectScan walk) {
    return walk.next(KvLimits.PAGE_RECORDS_MAX, Slot.COUNT)
        .thenApply(names -> {
          take(names);
          stale |= walk.isStale();
          return walk.hasNext() && !isTooLong();
        });
  }

  private boolean isTooLong() {
    return bytes > RedisLimits.REPLY_BYTES_MAX;
  }

  private RedisReply reply() {
    return isTooLong()
        ? RedisReply.Error.of("the matching keys exceed the reply limit of 32 MiB: use SCAN")
        : new RedisReply.Array(matching);
  }
}
