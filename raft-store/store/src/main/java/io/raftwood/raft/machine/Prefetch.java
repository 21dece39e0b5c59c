package io.raftwood.raft.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeSink;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.WorkAccount;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.ReadAhead;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A command, or a part of one, that is applied to a scratch batch only for the rows that it reads:
 * see {@link ReadAhead}. It may run twice, on any thread, and be cut short by an exception, so it
 * must have no effect outside its context. It does not see uncommitted changes.
 */
@FunctionalInterface
public interface Prefetch {
  Prefetch NONE = scratch -> Stream.empty();

  /** Returns the prefetches that follow, side by side, each on a batch of its own. */
  Stream<Prefetch> run(ApplyContext scratch);

  /** One that nothing follows. */
  static Prefetch of(Consumer<ApplyContext> command) {
    return scratch -> {
      command.accept(scratch);
      return Stream.empty();
    };
  }

  /** One for each of {@code parts}. */
  static <T> Prefetch each(List<T> parts, BiConsumer<ApplyContext, T> command) {
    return unused -> parts.stream().map(part -> of(scratch -> command.accept(scratch, part)));
  }

  /** Like {@link #each}, but the first part goes ahead, for the rows that all of them need. */
  static <T> Prefetch firstThenEach(List<T> parts, BiConsumer<ApplyContext, T> command) {
    return scratch -> {
      try {
        command.accept(scratch, parts.get(0));
      } catch (WorkAccount.ExceededException | MemoryMeter.ExhaustedException e) {
        // The other parts have limits of their own.
      }
      return each(parts.subList(1, parts.size()), command).run(scratch);
    };
  }

  /** One for each of the first {@code limit} keys of an index. */
  static Prefetch eachKey(KeyRange index, int limit, BiConsumer<ApplyContext, Bytes> command) {
    return scratch -> {
      List<Bytes> keys = new ArrayList<>();
      try (StorageCursor rows = scratch.batch().scan(index)) {
        while (keys.size() < limit && rows.next()) {
          keys.add(rows.key());
        }
      } catch (WorkAccount.ExceededException | MemoryMeter.ExhaustedException e) {
        // The keys so far are still worth it.
      }
      return each(keys, command).run(scratch);
    };
  }

  /** This and all that follow in another view, such as a database's. */
  default Prefetch in(UnaryOperator<ApplyContext> view) {
    return scratch -> run(view.apply(scratch)).map(next -> next.in(view));
  }

  /** Says that apply is about to do this in {@code group}, which has the entry's own batch. */
  default void expectIn(ApplyContext group) {
    group.batch().readAhead().ifPresent(ahead -> ahead.expect(probe(group, new PrefetchBudget())));
  }

  /** Like {@link #expectIn}, for a {@code step} that shows only as a command runs; runs it. */
  default <T> T during(ApplyContext group, Supplier<T> step) {
    Optional<ReadAhead> ahead = group.batch().readAhead();
    return ahead.isPresent()
        ? ahead.get().during(probe(group, new PrefetchBudget()), step)
        : step.get();
  }

  private ReadAhead.Probe probe(ApplyContext real, PrefetchBudget budget) {
    return committed -> {
      if (budget.isSpent()) {
        return Stream.empty();
      }
      WorkAccount account = budget.nextAccount();
      ApplyContext scratch =
          new ApplyContext(
              MeteredBatch.ofCommand(new OverlayBatch(committed), account),
              real.revision() + 1,
              real.clockMillis(),
              real.level(),
              ChangeSink.NONE,
              new EntryBudget(),
              real.ownership());
      try {
        return run(scratch).map(next -> next.probe(real, budget));
      } finally {
        budget.charge(account);
      }
    };
  }
}
