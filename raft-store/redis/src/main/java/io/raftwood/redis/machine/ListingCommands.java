package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.NamesBySlot;
import io.raftwood.kv.object.StoredKey;
import io.raftwood.kv.redis.FollowCheckpoints;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.Databases;
import io.raftwood.level.Feature;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.FlushCommand;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.ScanPosition;
import io.raftwood.redis.ScannedNames;
import io.raftwood.redis.machine.blocking.ReceiptCommands;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.machine.key.KeyWriter;
import io.raftwood.redis.syntax.CommandParser;
import io.raftwood.slot.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Runs a {@link RedisListing} on a replica, as a part of a script or transaction. */
final class ListingCommands {
  /** The work of opening a cursor, in steps. */
  private static final int SEEK_STEPS = 256;

  /** The work of going on to the next slot, beside copying the prefix. */
  private static final int SLOT_STEPS = 8;

  private static final int DELETED_OVERHEAD = 200;

  /** The sample size from which {@code RANDOMKEY} chooses. */
  private static final int CHOICE = 100;

  private final CommandContext context;
  private final WorkLimit limit;
  private boolean seekPaid;

  private ListingCommands(CommandContext context) {
    this.context = context;
    this.limit = WorkLimit.whole(context.found().context()).refusing(RedisErrors.KEYS_REPLY);
  }

  /** The table's entry for the listing that {@code parser} reads. */
  static CommandSpec of(CommandParser parser) {
    return CommandSpec.of(
            parser.form(),
            (context, arguments) ->
                new ListingCommands(context).run((RedisListing) parser.reader().apply(arguments)))
        .with(CommandFlag.ALL_KEYS, CommandFlag.ALLOWED_WHEN_FULL)
        .since(Feature.NESTED_LISTINGS.level())
        .parsedBy(parser);
  }

  private RedisReply run(RedisListing listing) {
    if (listing instanceof RedisListing.Clear clear && has(Feature.FLUSH_REPORTS)) {
      context.flushes().begin(clear.databases(context.database()));
    }
    if (listing.flushesAll() && !context.allowed().isAll()) {
      return RedisErrors.FORBIDDEN_FLUSHALL;
    }
    context.requireWhole(context.database());
    if (listing instanceof RedisListing.Keys keys) {
      return keys(keys.pattern());
    }
    if (listing instanceof RedisListing.Scan scan) {
      return scan(scan.atLevel(context.level()));
    }
    if (listing instanceof RedisListing.Clear clear) {
      return flush(clear.databases(context.database()));
    }
    return listing instanceof RedisListing.Size
        ? new RedisReply.Number(size(context.database()))
        : randomKey();
  }

  private NamesBySlot names(int database, Bytes prefix) {
    return new NamesBySlot(context.found(database).context(), prefix, this::chargeSeek);
  }

  private void chargeSeek() {
    context.account().steps(seekPaid ? 0 : SEEK_STEPS);
    seekPaid = false;
  }

  /** Has the price of the first seek, and stands in for it: no walk costs more than at level 7. */
  private boolean isKnownEmpty(int database) {
    if (!has(Feature.EMPTY_LISTINGS)) {
      return false;
    }
    WorkAccount account = context.account();
    long paidAt = account.spent() + (long) SEEK_STEPS * WorkAccount.STEP_BYTES;
    long size = size(database);
    account.steps(Math.max(0, paidAt - account.spent()) / WorkAccount.STEP_BYTES);
    seekPaid = true;
    return size == 0;
  }

  private long size(int database) {
    return Databases.size(database, context.found(0).context().view());
  }

  private boolean has(Feature feature) {
    return feature.isEnabledAt(context.found().context().level());
  }

  private void chargeSlot(Bytes prefix) {
    context.account().steps(SLOT_STEPS);
    context.account().copied(2L * prefix.length());
  }

  /** Gives {@code taker} the names from the slot {@code first} on, until it returns false. */
  private void forEach(int database, Bytes prefix, int first, Predicate<Bytes> taker) {
    if (isKnownEmpty(database)) {
      return;
    }
    AtomicBoolean more = new AtomicBoolean(true);
    Predicate<Bytes> noting =
        name -> {
          more.set(taker.test(name));
          return more.get();
        };
    try (NamesBySlot names = names(database, prefix)) {
      for (int slot = first; slot < Slot.COUNT && more.get(); slot++) {
        chargeSlot(prefix);
        names.strings(slot, noting);
        if (more.get()) {
          names.objects(slot, Optional.empty(), noting);
        }
      }
    }
  }

  private RedisReply keys(GlobPattern pattern) {
    List<RedisReply> matching = new ArrayList<>();
    forEach(
        context.database(),
        prefix(pattern),
        0,
        name -> !limit.matches(pattern, name) || matching.add(limit.reply(name)));
    return new RedisReply.Array(matching);
  }

  /** The pattern is compiled for its prefix, even if no name is matched against it. */
  private Bytes prefix(GlobPattern pattern) {
    context.account().steps(pattern.text().length());
    return pattern.prefix();
  }

  /** Whole slots, with the cursors of a {@code SCAN} that a client sends by itself. */
  private RedisReply scan(RedisListing.Scan scan) {
    boolean strings = scan.listsStrings();
    boolean objects = scan.listsObjects();
    Optional<ObjectType> type = scan.objectType();
    Bytes prefix = prefix(scan.pattern());
    ScannedNames matching = new ScannedNames(scan.from(), MemoryMeter::use);
    if ((strings || objects) && isKnownEmpty(context.database())) {
      return matching.reply();
    }
    AtomicLong looked = new AtomicLong();
    try (NamesBySlot names = names(context.database(), prefix)) {
      for (int slot = scan.from().slot(); slot < matching.end().slotBehind(); slot++) {
        chargeSlot(prefix);
        int current = slot;
        Predicate<Bytes> taker =
            name -> {
              looked.incrementAndGet();
              if (limit.matches(scan.pattern(), name)) {
                matching.add(name, current);
              }
              return true;
            };
        if (strings) {
          names.strings(slot, taker);
        }
        if (objects) {
          names.objects(slot, type, taker);
        }
        if (looked.get() >= scan.wanted()) {
          matching.endAt(ScanPosition.at(slot + 1));
        }
      }
    }
    return matching.reply();
  }

  /** Less even than the plain command, whose whole slots would cost more than at level 7. */
  private RedisReply randomKey() {
    List<Bytes> sample = new ArrayList<>();
    Predicate<Bytes> taker = name -> sample.add(name) && sample.size() < CHOICE;
    forEach(context.database(), Bytes.EMPTY, Math.floorMod(context.seed(), Slot.COUNT), taker);
    if (sample.size() < CHOICE) {
      // In a small database this finds all keys, which makes them equally likely.
      sample.clear();
      forEach(context.database(), Bytes.EMPTY, 0, taker);
    }
    return sample.isEmpty()
        ? RedisReply.NIL
        : new RedisReply.Bulk(sample.get(Math.floorMod(context.seed(), sample.size())));
  }

  private RedisReply flush(List<Integer> databases) {
    databases.forEach(context::requireWhole);
    Optional<FlushCommand> flush =
        FlushCommand.allowed(databases, context::mayFlush)
            .filter(allowed -> !allowed.ifRedisAlone() || has(Feature.ATOMIC_FLUSH));
    if (flush.isEmpty() || FlushMachine.isRefused(flush.get(), context.found(0).context().view())) {
      return RedisErrors.flushRefusal(databases.get(0));
    }
    boolean mayHaveReceipts = true;
    for (int database : databases) {
      if (mayHaveReceipts || !has(Feature.EMPTY_LISTINGS)) {
        mayHaveReceipts = ReceiptCommands.forgetPopped(context, database);
      }
      KeyWriter writer = new KeyWriter(context.stored(database).context());
      forEach(
          database,
          Bytes.EMPTY,
          0,
          name -> {
            if (flush.get().ifRedisAlone()
                && name.startsWith(FollowCheckpoints.PREFIX)
                && StoredKey.withoutValue(writer.context(), name).found().isPresent()) {
              return true;
            }
            // Not carried by the request, like the arguments of a script's DEL.
            writer.context().budget().take(DELETED_OVERHEAD + (long) name.length());
            writer.delete(new RedisWrite.Delete(List.of(name), true));
            return true;
          });
    }
    if (has(Feature.FLUSH_REPORTS)) {
      context.flushes().done(FlushMachine.entryIndex(context.found(0).context().view()));
    }
    return RedisReply.OK;
  }
}
