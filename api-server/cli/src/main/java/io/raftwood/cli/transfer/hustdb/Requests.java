package io.raftwood.cli.transfer.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Daemons;
import io.raftwood.kv.RecordId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.IntStream;

/** hustdb's requests for a record, and a pool that has several of them in flight. */
final class Requests {
  /** The launcher lets Java keep as many connections to each server. */
  private static final int IN_FLIGHT = 16;

  private Requests() {}

  /** The query that names {@code id}. The member of a set or sorted set goes into the body. */
  static String query(RecordId id, Spelling spelling) {
    return switch (id.kind()) {
      case KEY -> "?key=" + spelling.of(id.name());
      case HASH_FIELD -> "?tb=" + id.table().toUtf8() + "&key=" + spelling.of(id.name());
      case SET_MEMBER, SORTED_SET_MEMBER -> "?tb=" + id.table().toUtf8();
    };
  }

  /** Whether hustdb's decoder would cut {@code name}, as it does after a question mark. */
  static boolean isCut(Bytes name) {
    return IntStream.range(0, name.length() - 1).anyMatch(i -> name.at(i) == '?');
  }

  /** The results of {@code task} for each of {@code items}. The first failure ends the others. */
  static <T, R> List<R> inParallel(List<T> items, Function<T, R> task) {
    return inParallel(items, IN_FLIGHT, task);
  }

  static <T, R> List<R> inParallel(List<T> items, int threads, Function<T, R> task) {
    try (ExecutorService pool = Executors.newFixedThreadPool(threads, Daemons.named("hustdb"))) {
      List<CompletableFuture<R>> results =
          items.stream()
              .map(item -> CompletableFuture.supplyAsync(() -> task.apply(item), pool))
              .toList();
      CompletableFuture<Void> failed = new CompletableFuture<>();
      results.forEach(result ->
          result.exceptionally(failure -> {
            failed.completeExceptionally(failure);
            return null;
          }));
      try {
        CompletableFuture.anyOf(
                failed, CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)))
            .join();
      } catch (CompletionException e) {
        pool.shutdownNow();
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
      return results.stream().map(CompletableFuture::join).toList();
    }
  }
}
