package io.raftwood.raft;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.failure.OverloadedException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A batch of pipelined commands and queries: one message and one log position for many commands of
 * a group, one message for many queries.
 *
 * <p>Commands of a group are applied in the order in which they were added. Those that share a log
 * position are applied as one, and fail together if no reply arrives. Nothing is promised between
 * groups (but see {@link #orderNext} and {@link #orderNextQuery}), nor between commands and
 * queries.
 *
 * <p>Not thread-safe. Futures complete and fail as those of {@link GroupClient}.
 */
public interface Bundle {
  /**
   * Adds a command; {@code owner} names the group that executes it. If the owner throws {@code
   * SlotsMovedException}, the later commands that could overtake it fail with that too.
   */
  CompletableFuture<Replicated<Bytes>> add(
      Supplier<Optional<String>> owner, Command command, RequestOptions options);

  /**
   * Says whether the next command has to take effect after those added so far, except for those of
   * an equal {@code kind}. If one of them goes to another group, it fails with {@code
   * SlotsMovedException}, and so do all later commands.
   */
  default void orderNext(Optional<Object> kind) {}

  /**
   * Makes the next query take effect after the earlier ones that were announced so, in any group.
   * It does not follow a split, but fails with {@code SlotsMovedException}.
   *
   * @param keys Redis keys, one of which has an event whenever a command changes the result; none
   *     if there are no such keys
   */
  default void orderNextQuery(Supplier<List<Bytes>> keys) {}

  /**
   * Adds a query. It fails with {@link OverloadedException} if earlier replies leave no space for
   * its own.
   */
  CompletableFuture<Replicated<Bytes>> add(
      Supplier<Optional<String>> owner, Query query, RequestOptions options);

  /**
   * Why the commands cannot all share one log position; empty if they can. After this call they
   * fail with {@code SlotsMovedException} rather than go to two groups, and this then says why. And
   * from feature level 10 they take effect all or none.
   */
  Optional<String> split();

  /**
   * Whether the commands were rolled back; known once their futures have completed. The one that
   * failed has its own outcome, and the others a {@code RolledBackException}.
   */
  default boolean isRolledBack() {
    return false;
  }

  /** Sends everything; nothing is added afterwards. */
  void send();
}
