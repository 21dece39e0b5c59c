package io.raftwood.server.http.top;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.ScanPosition;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.GroupStore;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.Reservation;
import io.raftwood.top.SizeTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Lists keys as {@code SCAN} does, and measures them by {@code MEMORY USAGE}; then tables and
 * trees. One step at a time; a step that has failed can be repeated.
 */
final class SizeScan implements AutoCloseable {
  private static final int LISTED = 1000;
  private static final int STEP_KEYS = 64;
  private static final int STEP_BYTES = 32 << 10;

  private final GroupStore store;
  private final Supplier<Bundle> bundles;
  private final Reservation memory;
  private final GlobPattern pattern;
  private final SizeTable table;
  private final ContainerScan containers;
  private final Deque<Integer> unlisted;
  private ScanPosition position = ScanPosition.at(0);

  /** The database of {@link #names}. */
  private int database;

  /** Listed, and not measured yet: a slot can have more than one request has time for. */
  private List<Bytes> names = List.of();

  private long unmeasured;

  /** What a client asks for, under an {@code id} of its choice. */
  record Job(Bytes id, DatabaseSet databases, Bytes prefix, Bytes separator) {}

  SizeScan(
      Job job,
      GroupStore store,
      Supplier<Bundle> bundles,
      ContainerScan.Pages pages,
      Reservation memory) {
    containers = new ContainerScan(job, pages);
    this.store = store;
    this.bundles = bundles;
    this.memory = memory;
    String quoted =
        new String(job.prefix.unsafeArray(), ISO_8859_1).replaceAll("[*?\\[\\\\]", "\\\\$0");
    pattern = new GlobPattern(Bytes.wrap((quoted + "*").getBytes(ISO_8859_1)));
    table = new SizeTable(job.prefix, job.separator);
    unlisted = new ArrayDeque<>(job.databases.numbers());
  }

  SizeTable table() {
    return table;
  }

  ContainerScan containers() {
    return containers;
  }

  /** The keys whose first elements are more than one command may read. */
  long unmeasured() {
    return unmeasured;
  }

  boolean isDone() {
    return hasAllKeys() && containers.isDone();
  }

  private boolean hasAllKeys() {
    return unlisted.isEmpty() && names.isEmpty();
  }

  CompletableFuture<Void> step(RequestOptions options) {
    if (hasAllKeys()) {
      return containers.step(options);
    }
    return names.isEmpty() ? list(options) : measure(options);
  }

  private CompletableFuture<Void> list(RequestOptions options) {
    memory.release();
    memory.add(SizeTable.BYTES_MAX);
    database = unlisted.element();
    RedisListing scan = new RedisListing.Scan(position, pattern, LISTED, Optional.empty());
    return store
        .list(database == 0 ? scan : new RedisListing.Of(database, scan), options, memory::add)
        .thenAccept(page -> listed(page.value()));
  }

  private void listed(RedisReply page) {
    if (!(page instanceof RedisReply.Array parts)) {
      // A scan's only error is a pattern that is too expensive to match.
      throw new RequestRefusedException(Outcome.TOO_LONG, "prefix");
    }
    long cursor = Long.parseLong(bytes(parts.replies().get(0)).toUtf8());
    position = ScanPosition.ofCursor(cursor).orElseThrow();
    names =
        ((RedisReply.Array) parts.replies().get(1))
            .replies().stream().map(SizeScan::bytes).toList();
    if (cursor == 0) {
      unlisted.remove();
    }
  }

  private static Bytes bytes(RedisReply bulk) {
    return ((RedisReply.Bulk) bulk).value();
  }

  private CompletableFuture<Void> measure(RequestOptions options) {
    Bundle bundle = bundles.get();
    RequestOptions together =
        new RequestOptions(
            options.consistency(),
            false,
            options.deadline(),
            Optional.empty(),
            options.executor(),
            Optional.of(bundle));
    List<CompletableFuture<Replicated<RedisReply>>> sizes = new ArrayList<>();
    int bytes = 0;
    while (sizes.size() < Math.min(STEP_KEYS, names.size()) && bytes < STEP_BYTES) {
      Bytes name = names.get(sizes.size());
      bytes += name.length();
      RedisCommand usage =
          CommandTable.parse(
                  "memory", List.of(Bytes.utf8("memory"), Bytes.utf8("usage"), name), database)
              .orElseThrow();
      // A bundle cannot follow a split.
      sizes.add(
          store
              .execute(usage, together)
              .exceptionallyCompose(failure -> store.execute(usage, options)));
    }
    bundle.send();
    return CompletableFuture.allOf(sizes.toArray(CompletableFuture[]::new))
        .thenRun(() -> measured(sizes.stream().map(size -> size.join().value()).toList()));
  }

  private void measured(List<RedisReply> sizes) {
    for (int i = 0; i < sizes.size(); i++) {
      if (sizes.get(i) instanceof RedisReply.Number size) {
        table.add(database, names.get(i), size.number());
      } else if (sizes.get(i) instanceof RedisReply.Error) {
        unmeasured++;
      }
    }
    names = names.subList(sizes.size(), names.size());
  }

  @Override
  public void close() {
    memory.close();
  }
}
