package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.Feature;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Family;
import io.raftwood.raft.RetryKey;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.machine.Machine;
import io.raftwood.storage.StorageBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds and stores the results of one entry's commands by their idempotency and retry keys. */
final class StoredResults {
  /**
   * Most bytes of results of all transactions in one entry: every node has them in memory at once.
   */
  private static final int TRANSACTION_RESULTS_BYTES_MAX = 16 << 20;

  private final IdempotencyTable idempotency;
  private final ClientResults clients;
  private final MachineTable machines;
  private final StorageBatch batch;
  private final int level;
  private final long clockMillis;
  private int bytesLeft = TRANSACTION_RESULTS_BYTES_MAX;

  StoredResults(
      IdempotencyTable idempotency,
      MachineTable machines,
      StorageBatch batch,
      int level,
      long clockMillis) {
    this.idempotency = idempotency;
    this.clients = new ClientResults(idempotency, batch, clockMillis);
    this.machines = machines;
    this.batch = batch;
    this.level = level;
    this.clockMillis = clockMillis;
  }

  /** The result of an earlier copy of {@code command}, which must then not be applied. */
  Optional<Bytes> remembered(Command command) {
    if (command.idempotencyKey().isEmpty() || TestFault.APPLY_TWICE.active()) {
      return Optional.empty();
    }
    Optional<RetryKey> retryKey = retryKey(command);
    if (retryKey.isPresent() && command.family() == Family.BUNDLE.id()) {
      return retried(retryKey.get()).map(stored -> completed(command, stored));
    }
    if (retryKey.isPresent() && command.family() != Family.TRANSACTION.id()) {
      return retried(retryKey.get());
    }
    // A transaction's is an ordinary key if its first copy came before the level was raised.
    return clients.find(command).or(() -> retryKey.flatMap(this::retried));
  }

  /** Stores {@code result} if the command has a key. */
  void remember(Command command, Bytes result, boolean crowded) {
    if (command.idempotencyKey().isEmpty()) {
      return;
    }
    Optional<RetryKey> retryKey = retryKey(command);
    if (retryKey.isPresent()) {
      // Also if crowded: it comes again under a new key, and no late copy may be applied then.
      idempotency.storeRetried(batch, retryKey.get(), result, clockMillis);
    } else if (!crowded) {
      clients.store(command, result);
    }
  }

  void rememberBundle(Command bundle, List<Command> parts, List<Bytes> results, Bytes whole) {
    boolean fits = whole.length() <= RetryKey.RESULT_BYTES_MAX || bundle.idempotencyKey().isEmpty();
    remember(
        bundle, fits ? whole : replacingOwn(parts, results, part -> Committed.FORGOTTEN), false);
  }

  /**
   * The result of an earlier copy of the atomic bundle of {@code parts}: their own results if it
   * was sent below level 10, where it could take effect in part, or else its rollback. Any other
   * stored result of a part is judged like a new one, since it may be another request's failure.
   */
  Optional<Bytes> rememberedAtomic(List<Command> parts) {
    List<Bytes> results =
        parts.stream()
            .map(clients::findUnbound)
            .takeWhile(Optional::isPresent)
            .map(Optional::orElseThrow)
            .toList();
    return results.size() == parts.size()
        ? Optional.of(BundleCodec.results(results))
        : rollbackKey(parts)
            .flatMap(key -> idempotency.find(batch, Family.BUNDLE.id(), key, clockMillis));
  }

  /** A late copy must not take effect after its client has been told that nothing was changed. */
  void rememberRollback(List<Command> parts, Bytes result) {
    rollbackKey(parts)
        .ifPresent(key -> idempotency.store(batch, Family.BUNDLE.id(), key, result, clockMillis));
  }

  /**
   * The keys of the parts stay free for a corrected batch. This one is shorter than a writer's ID,
   * with which it shares the family.
   */
  private static Optional<Bytes> rollbackKey(List<Command> parts) {
    if (parts.stream().allMatch(part -> part.idempotencyKey().isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        ClientKey.digest(
            parts.stream().map(part -> part.idempotencyKey().orElse(part.payload())).toList()));
  }

  void rememberUndone(Command command) {
    if (Feature.PLAIN_RETRIES.isEnabledAt(level) && retryKey(command).isPresent()) {
      // Run again, it might succeed behind the commands that followed it.
      remember(command, Committed.UNDONE, false);
    }
  }

  /** How many more bytes the entry's transactions and retries may yield. */
  int bytesLeft() {
    return bytesLeft;
  }

  void charge(int bytes) {
    bytesLeft -= bytes;
  }

  private Optional<RetryKey> retryKey(Command command) {
    int family = command.family();
    boolean counts =
        family == Family.TRANSACTION.id()
            ? Feature.TRANSACTION_RETRIES.isEnabledAt(level)
            : family == Family.BUNDLE.id()
                || machines.find(family).filter(Machine::takesRetryKeys).isPresent();
    return counts ? RetryKey.of(command.idempotencyKey()) : Optional.empty();
  }

  /** Bounds the size of stored results: after a failover, one entry can retry many entries. */
  private Optional<Bytes> retried(RetryKey key) {
    Optional<Bytes> known = idempotency.findRetried(batch, key, clockMillis);
    int bytes = known.map(Bytes::length).orElse(0);
    if (known.isPresent() && bytes > bytesLeft) {
      return Optional.of(Committed.FORGOTTEN);
    }
    charge(bytes);
    return known;
  }

  /** Replaces the results of parts with keys of their own, which are stored under those. */
  private static Bytes replacingOwn(
      List<Command> parts, List<Bytes> results, Function<Command, Bytes> replacement) {
    List<Bytes> replaced = new ArrayList<>(results);
    for (int i = 0; i < Math.min(parts.size(), results.size()); i++) {
      if (parts.get(i).idempotencyKey().isPresent()) {
        replaced.set(i, replacement.apply(parts.get(i)));
      }
    }
    return BundleCodec.results(replaced);
  }

  private Bytes completed(Command bundle, Bytes stored) {
    if (stored.equals(Committed.FORGOTTEN)) {
      return stored;
    }
    List<Command> parts = BundleCodec.commands(bundle.payload());
    List<Bytes> results = BundleCodec.parts(stored, BundleCodec.COMMANDS_MAX);
    return results.contains(Committed.FORGOTTEN)
        ? replacingOwn(parts, results, part -> remembered(part).orElse(Committed.FORGOTTEN))
        : stored;
  }
}
