package io.raftwood.it.former;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.TransactionMemory;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.EntryBudget;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.MeteredView;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.StorageView;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * What each command and each step of a transaction leaves of its budgets, since a price shows in a
 * result only at a limit. It also runs on the classes of a release, which have no getters for most
 * balances: so it searches for the largest charge that fits, and refunds each attempt.
 */
final class Charges {
  private static final Bytes PROBE = Bytes.utf8("probe");

  /** Found by its type, since release 1.0.0 has another name for it. */
  private static final Method BUDGET =
      Stream.of(ApplyContext.class.getRecordComponents())
          .filter(component -> component.getType() == EntryBudget.class)
          .findFirst()
          .orElseThrow()
          .getAccessor();

  private final StringBuilder noted = new StringBuilder();

  /** {@code machine}, with its balances noted after each call, also one that exceeds a limit. */
  Machine observe(Machine machine) {
    InvocationHandler noting =
        (proxy, method, arguments) -> {
          try {
            return method.invoke(machine, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          } finally {
            if (method.getName().startsWith("apply")
                && arguments[0] instanceof ApplyContext write) {
              noteAccount(write.batch(), write.level());
              noteBudget((EntryBudget) BUDGET.invoke(write), write.level());
            } else if (arguments != null && arguments[0] instanceof QueryContext read) {
              noteAccount(read.view(), read.level());
            }
          }
        };
    Class<?> type = machine.getClass();
    return (Machine) Proxy.newProxyInstance(type.getClassLoader(), type.getInterfaces(), noting);
  }

  /** What was noted since the last call. */
  String drain() {
    String all = noted.toString();
    noted.setLength(0);
    return all;
  }

  private void noteAccount(StorageView view, int level) {
    if (view instanceof MeteredView metered) {
      WorkAccount account = metered.account();
      note("work", account.spent());
      if (level >= FeatureLevel.RELEASE_1_1) {
        note("limit", account.limit());
        note("memory left", memoryLeft(account.memory()));
      }
    }
  }

  private void noteBudget(EntryBudget budget, int level) {
    // Only the first lookup of a key takes bytes too.
    budget.takeLookup(PROBE, 0);
    note("entry's work left", left(work -> budget.takeLookup(PROBE, work), budget::hasWorkLeft));
    BooleanSupplier hasBytes =
        () -> budget.isLeft() && (level < FeatureLevel.RELEASE_1_1 || !budget.isOverdrawn());
    note("bytes left", left(budget::take, hasBytes));
    note("removals left", largest(rows -> budget.takeRemoved(rows) && budget.takeRemoved(-rows)));
  }

  private void note(String name, long balance) {
    noted.append(", ").append(name).append(' ').append(balance);
  }

  private static long memoryLeft(TransactionMemory memory) {
    return left(bytes -> holds(memory, bytes), () -> holds(memory, 0));
  }

  private static boolean holds(TransactionMemory memory, long bytes) {
    try {
      memory.holdForCall(bytes);
      return true;
    } catch (WorkAccount.ExceededException e) {
      return false;
    }
  }

  private static long left(LongConsumer charge, BooleanSupplier isWithin) {
    return largest(amount -> {
      charge.accept(amount);
      boolean fits = isWithin.getAsBoolean();
      charge.accept(-amount);
      return fits;
    });
  }

  private static long largest(LongPredicate fits) {
    long found = 0;
    for (long bit = 1L << 30; bit > 0; bit >>= 1) {
      found += fits.test(found + bit) ? bit : 0;
    }
    return found;
  }
}
