package io.raftwood.server.http.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.json.JsonWriter;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.scan.StepLoop;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisRead.Trait;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.syntax.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Looks up the type, size, expiry and revision of keys, a few keys at a time. For one request. */
final class KeyDescriptions {
  private static final int STEP_KEYS = 64;
  private static final int STEP_BYTES = 32 << 10;

  /** The revision is read first: a write guarded by it fails if any other trait is newer. */
  private static final List<Trait> TRAITS = List.of(Trait.REVISION, Trait.TYPE, Trait.MILLIS_LEFT);

  private final RedisStore store;
  private final Supplier<Bundle> bundles;
  private final RequestOptions options;
  private final int database;
  private final List<JsonWriter> described = new ArrayList<>();
  private int next;

  private record Key(Bytes name, long revision, String type, long millisLeft) {}

  KeyDescriptions(
      RedisStore store, Supplier<Bundle> bundles, RequestOptions options, int database) {
    this.store = store;
    this.bundles = bundles;
    this.options = options;
    this.database = database;
  }

  /** An object for each of {@code names} that exists, in their order. */
  CompletableFuture<List<JsonWriter>> of(List<Bytes> names) {
    return StepLoop.run(() -> describe(nextOf(names)).thenApply(done -> next < names.size()))
        .thenApply(done -> described);
  }

  private List<Bytes> nextOf(List<Bytes> names) {
    int first = next;
    int bytes = 0;
    while (next < names.size() && next - first < STEP_KEYS && bytes < STEP_BYTES) {
      bytes += names.get(next++).length();
    }
    return names.subList(first, next);
  }

  private CompletableFuture<Void> describe(List<Bytes> names) {
    List<RedisCommand> reads = new ArrayList<>();
    for (Bytes name : names) {
      TRAITS.forEach(
          trait -> reads.add(InDatabase.of(database, new RedisRead.Inspect(name, trait))));
    }
    return readAll(reads).thenCompose(traits -> addWithSizes(existing(names, traits)));
  }

  private static List<Key> existing(List<Bytes> names, List<RedisReply> traits) {
    List<Key> keys = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      int at = i * TRAITS.size();
      if (traits.get(at + 1) instanceof RedisReply.Status type && !type.text().equals("none")) {
        long revision = number(traits.get(at));
        keys.add(new Key(names.get(i), revision, type.text(), number(traits.get(at + 2))));
      }
    }
    return keys;
  }

  private CompletableFuture<Void> addWithSizes(List<Key> keys) {
    return readAll(keys.stream().map(this::size).toList())
        .thenAccept(sizes -> {
          for (int i = 0; i < keys.size(); i++) {
            described.add(json(keys.get(i), number(sizes.get(i))));
          }
        });
  }

  private RedisCommand size(Key key) {
    Bytes command =
        Bytes.utf8(ObjectType.of(key.type()).map(ObjectType::sizeCommand).orElse("STRLEN"));
    return CommandTable.parse(Arguments.lower(command), List.of(command, key.name()), database)
        .orElseThrow();
  }

  private static JsonWriter json(Key key, long size) {
    JsonWriter json =
        new JsonWriter()
            .base64("key", key.name())
            .put("type", key.type())
            .put("size", size)
            .put("revision", key.revision());
    return key.millisLeft() < 0
        ? json
        : json.put("ttl", Math.floorDiv(key.millisLeft() - 1, 1000) + 1);
  }

  /** 0 for an error: the key has changed its type between two reads. */
  private static long number(RedisReply reply) {
    return reply instanceof RedisReply.Number number ? number.number() : 0;
  }

  private CompletableFuture<List<RedisReply>> readAll(List<RedisCommand> reads) {
    Bundle bundle = bundles.get();
    RequestOptions together =
        new RequestOptions(
            options.consistency(),
            false,
            options.deadline(),
            Optional.empty(),
            options.executor(),
            Optional.of(bundle));
    List<CompletableFuture<Replicated<RedisReply>>> replies =
        reads.stream().map(read -> store.execute(read, together)).toList();
    bundle.send();
    return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
        .thenApply(done -> replies.stream().map(reply -> reply.join().value()).toList());
  }
}
