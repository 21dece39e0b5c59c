package io.raftwood.redis.store;

import io.raftwood.kv.KvGroups;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Footprint;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.slot.Crossings;
import io.raftwood.slot.SlotSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Counts the parts of a request that each need one group, for the split guard. It asks what routing
 * asks before it refuses a request: {@link DividedCommand#isDivisible} and the {@link Footprint}.
 */
public record CrossingCounter(KvGroups groups, StorePolicy policy, Crossings crossings) {
  /** Counts the command {@code name}, if its keys must share a group. */
  public void count(String name, RedisCommand command) {
    // Only the replica that runs such a command sees all its keys, and counts it.
    if (!command.has(CommandFlag.UNDECLARED_KEYS)) {
      spans(command).forEach(span -> crossings.count(name, span));
    }
  }

  /** Like {@link #count} for a request that is {@link io.raftwood.raft.RequestOptions#batched}. */
  public void countBatched(String name, RedisCommand command) {
    if (command instanceof RedisTransaction || hasSeveralKeys(command)) {
      new CrossingCounter(groups, policy.ofBatched(command, groups.rule()), crossings)
          .count(name, command);
    }
  }

  /** Like {@link #count} for a blocking call; the result must be run when that ends. */
  public Runnable countWaiting(String name, RedisCommand command) {
    return spans(command).stream()
        .findAny()
        .map(span -> crossings.countWaiting(name, span))
        .orElse(() -> {});
  }

  /** The spans of the parts that work now. A split cannot break what is refused already. */
  private List<SlotSpan> spans(RedisCommand command) {
    if (!(command instanceof RedisTransaction) && !hasSeveralKeys(command)) {
      return List.of();
    }
    return parts(command).stream()
        .filter(
            part -> groups.groups().size() <= 1 || new KeyRoute(groups, part).slots().isPresent())
        .map(CrossingCounter::span)
        .toList();
  }

  /** Only a generic command can use its one key in two databases. */
  private static boolean hasSeveralKeys(RedisCommand command) {
    return RedisTransaction.keys(command).size() > 1
        || (command instanceof GenericCommand && Footprint.of(command).keys().size() > 1);
  }

  private List<RedisCommand> parts(RedisCommand command) {
    if (!(command instanceof RedisTransaction transaction)) {
      return isDivisible(command) ? List.of() : List.of(command);
    }
    // Those are sent ahead of a transaction that cannot hold them.
    List<RedisCommand> calls =
        transaction.calls().stream()
            .filter(call -> !call.has(CommandFlag.PREPARES_SCRIPT))
            .toList();
    RedisTransaction rest = new RedisTransaction(transaction.watched(), calls);
    if (!isDivisible(rest)) {
      return List.of(rest);
    }
    List<RedisCommand> parts =
        new ArrayList<>(calls.stream().filter(CrossingCounter::hasSeveralKeys).toList());
    // Calls without keys stay with the first one that has some.
    List<RedisCommand> first =
        new ArrayList<>(
            calls.stream().filter(call -> RedisTransaction.keys(call).isEmpty()).toList());
    if (first.stream().anyMatch(call -> call.has(CommandFlag.SCRIPT))) {
      calls.stream()
          .filter(call -> !RedisTransaction.keys(call).isEmpty())
          .findFirst()
          .ifPresent(first::add);
      parts.add(new RedisTransaction(Map.of(), first));
    }
    return parts;
  }

  private boolean isDivisible(RedisCommand command) {
    return DividedCommand.isDivisible(command, policy.dividesWrites());
  }

  private static SlotSpan span(RedisCommand part) {
    Footprint footprint = Footprint.of(part);
    SlotSpan span = new SlotSpan();
    footprint.keys().forEach(key -> span.add(key.database(), key));
    footprint.wholeDatabases().forEach(span::addWhole);
    if (part instanceof RedisTransaction transaction) {
      // A script without keys runs where its transaction goes, whichever database decides that.
      for (RedisCommand call : transaction.calls()) {
        if (call instanceof GenericCommand script && script.has(CommandFlag.SCRIPT)) {
          span.add(script.invocation().database(), footprint);
        }
      }
    }
    return span;
  }
}
