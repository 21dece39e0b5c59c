package io.raftwood.server.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.store.RedisStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A few commands on a map: enough to see order and answers. Writes are answered later, reads at
 * once unless told otherwise. Thread-safe.
 */
public final class FakeRedisStore implements RedisStore {
  private final Map<Bytes, Bytes> values = new TreeMap<>();
  private final List<Integer> bundles = new ArrayList<>();
  private boolean leading = true;
  private boolean crowded;
  private Optional<RuntimeException> failure = Optional.empty();
  private Predicate<RequestOptions> failing = options -> true;

  /** From now on reads are answered later too, as by another node. */
  public synchronized void follow() {
    leading = false;
  }

  /** From now on calls that travel together have no room. */
  synchronized void crowd() {
    crowded = true;
  }

  /** From now on calls whose options pass {@code which} fail with {@code exception}. */
  public synchronized void fail(RuntimeException exception, Predicate<RequestOptions> which) {
    failure = Optional.of(exception);
    failing = which;
  }

  /** How many calls travelled together, each time. */
  synchronized List<Integer> bundles() {
    return List.copyOf(bundles);
  }

  @Override
  public CompletableFuture<Replicated<RedisReply>> execute(
      RedisCommand command, RequestOptions options) {
    CompletableFuture<Replicated<RedisReply>> reply = new CompletableFuture<>();
    Runnable work = () -> complete(reply, command, options);
    if (options.bundle().isPresent()) {
      ((Held) options.bundle().get()).calls.add(() -> options.executor().execute(work));
    } else if (command instanceof RedisRead && isLeading()) {
      work.run();
    } else {
      options.executor().execute(work);
    }
    return reply;
  }

  private synchronized boolean isLeading() {
    return leading;
  }

  private synchronized void complete(
      CompletableFuture<Replicated<RedisReply>> reply,
      RedisCommand command,
      RequestOptions options) {
    if (failure.isPresent() && failing.test(options)) {
      reply.completeExceptionally(failure.get());
    } else if (crowded && options.bundle().isPresent()) {
      reply.complete(new Replicated<>(RedisErrors.CROWDED, 1, false));
    } else {
      reply.complete(new Replicated<>(reply(command), 1, false));
    }
  }

  private RedisReply reply(RedisCommand command) {
    if (command instanceof RedisWrite.Set set) {
      values.put(set.key(), set.value());
      return RedisReply.OK;
    }
    if (command instanceof RedisWrite.Increment increment) {
      long before = Long.parseLong(values.getOrDefault(increment.key(), Bytes.utf8("0")).toUtf8());
      values.put(increment.key(), Bytes.utf8("" + (before + increment.delta())));
      return new RedisReply.Number(before + increment.delta());
    }
    if (command instanceof RedisWrite.Delete delete) {
      return new RedisReply.Number(
          delete.keys().stream().filter(key -> values.remove(key) != null).count());
    }
    if (command instanceof RedisRead.GetMany get) {
      return new RedisReply.Array(get.keys().stream().map(this::value).toList());
    }
    if (command instanceof RedisListing) {
      return new RedisReply.Number(values.size());
    }
    return command instanceof RedisRead.Get get
        ? value(get.key())
        : RedisReply.Error.of("not in this store: " + command);
  }

  private RedisReply value(Bytes key) {
    Bytes value = values.get(key);
    return value == null ? new RedisReply.Nil() : new RedisReply.Bulk(value);
  }

  /** What calls travel with. */
  public Bundle bundle() {
    return new Held();
  }

  /** Calls leave together, when they are sent. */
  private final class Held implements Bundle {
    private final List<Runnable> calls = new ArrayList<>();

    @Override
    public CompletableFuture<Replicated<Bytes>> add(
        Supplier<Optional<String>> owner, Command command, RequestOptions options) {
      throw new AssertionError("not used here");
    }

    @Override
    public CompletableFuture<Replicated<Bytes>> add(
        Supplier<Optional<String>> owner, Query query, RequestOptions options) {
      throw new AssertionError("not used here");
    }

    @Override
    public Optional<String> split() {
      return Optional.empty();
    }

    @Override
    public void send() {
      synchronized (FakeRedisStore.this) {
        bundles.add(calls.size());
      }
      calls.forEach(Runnable::run);
    }
  }
}
