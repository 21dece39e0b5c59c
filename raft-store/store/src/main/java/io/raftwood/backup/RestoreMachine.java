package io.raftwood.backup;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.Prefetch;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The state machine that restores and imports items into a group. Stateless: all state is in the
 * tablet.
 *
 * <p>A restore begins only in a group that holds no row but the kernel's, which then carries the
 * restore's id as a mark until the restore ends; it may be begun again and go on as often as need
 * be. Clients are not kept out meanwhile, but what they write is newer than anything restored.
 */
public final class RestoreMachine implements Machine {
  private static final int FORMAT = 1;
  private static final Bytes MARK = Bytes.of(Keyspace.RESTORE.tag(), 0);

  /** Excludes scripts, subscriptions and receipts, which clients create without storing data. */
  private static final List<KeyRange> CONTENT =
      List.of(
          new KeyRange(
              Bytes.of(Keyspace.META.tag() + 1), Optional.of(Bytes.of(Keyspace.SCRIPT.tag()))),
          KeyRange.of(Bytes.of(Keyspace.SCRIPT.tag() + 1), Bytes.of(Keyspace.RECEIPT.tag())),
          new KeyRange(Bytes.of(Keyspace.SUBSCRIPTION.tag() + 1), Optional.empty()));

  private final List<Archive> archives;

  public RestoreMachine(List<Archive> archives) {
    this.archives = List.copyOf(archives);
  }

  @Override
  public int family() {
    return Family.RESTORE.id();
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    try {
      return RestoreCommand.decode(command).dispatch(new Change(context)).encode();
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("restore: " + e.getMessage(), e);
    }
  }

  /** A group does not split during a restore: its trees and objects are incomplete. */
  @Override
  public boolean isSettled(StorageView view) {
    return mark(view).isEmpty();
  }

  @Override
  public Prefetch prefetch(Bytes command) {
    return RestoreCommand.decode(command) instanceof RestoreCommand.Put put
        ? Prefetch.firstThenEach(
            archive(put.family()).units(put.rule(), put.items()),
            (scratch, unit) -> archive(put.family()).prefetch(scratch, put.rule(), unit))
        : Prefetch.NONE;
  }

  @Override
  public boolean adds(Bytes command) {
    return !RestoreCommand.removes(command);
  }

  @Override
  public int commandLevel(Bytes command) {
    try {
      return RestoreCommand.decode(command) instanceof RestoreCommand.Put put
          ? level(put)
          : FeatureLevel.FIRST;
    } catch (MalformedBytesException e) {
      return FeatureLevel.FIRST;
    }
  }

  private int level(RestoreCommand.Put command) {
    Archive archive = archive(command.family());
    return command.items().stream().mapToInt(archive::level).reduce(FeatureLevel.FIRST, Math::max);
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    throw new MalformedBytesException("restores answer no queries");
  }

  private final class Change implements RestoreCommand.Handler<RestoreResult> {
    private final ApplyContext context;

    Change(ApplyContext context) {
      this.context = context;
    }

    @Override
    public RestoreResult begin(RestoreCommand.Begin command) {
      Optional<Bytes> mark = mark(context.batch());
      boolean fresh = mark.isEmpty() && isEmpty(context.batch());
      if (!fresh && !mark.equals(Optional.of(command.id()))) {
        return RestoreResult.of(RestoreResult.Status.NOT_EMPTY);
      }
      context.batch().put(MARK, new ByteWriter(17).u8(FORMAT).raw(command.id()).toBytes());
      return RestoreResult.of(RestoreResult.Status.DONE);
    }

    @Override
    public RestoreResult end(RestoreCommand.End command) {
      if (!mark(context.batch()).equals(Optional.of(command.id()))) {
        return RestoreResult.of(RestoreResult.Status.NOT_UNDER_WAY);
      }
      context.batch().delete(MARK);
      return RestoreResult.of(RestoreResult.Status.DONE);
    }

    @Override
    public RestoreResult put(RestoreCommand.Put command) {
      if (command.rule() == RestoreRule.RESTORE
          && !mark(context.batch()).equals(Optional.of(command.id()))) {
        return RestoreResult.of(RestoreResult.Status.NOT_UNDER_WAY);
      }
      Archive archive = archive(command.family());
      if (!archive.allows(command.rule())) {
        throw new MalformedBytesException(
            "items of family " + command.family() + " by " + command.rule());
      }
      long[] landed = new long[Archive.Landing.values().length];
      boolean names =
          command.rule() != RestoreRule.RESTORE
              && Feature.CONTINUED_IMPORTS.isEnabledAt(context.level());
      Set<Unstored> unstored = new LinkedHashSet<>();
      List<List<Bytes>> units = archive.units(command.rule(), command.items());
      List<Archive.Landing> landings = archive.putUnits(context, command.rule(), units);
      for (int i = 0; i < units.size(); i++) {
        landed[landings.get(i).ordinal()]++;
        if (names) {
          archive.unstored(units.get(i).get(0), landings.get(i)).ifPresent(unstored::add);
        }
      }
      if (!command.redisAlone()) {
        archive.markShared(context, command.items());
      }
      long replaced = landed[Archive.Landing.REPLACED.ordinal()];
      return new RestoreResult(
          RestoreResult.Status.DONE,
          landed[Archive.Landing.WRITTEN.ordinal()] + replaced,
          landed[Archive.Landing.KEPT.ordinal()],
          landed[Archive.Landing.EXPIRED.ordinal()],
          landed[Archive.Landing.REFUSED.ordinal()],
          replaced,
          List.copyOf(unstored));
    }
  }

  private Archive archive(int family) {
    return archives.stream()
        .filter(one -> one.family() == family)
        .findFirst()
        .orElseThrow(() -> new MalformedBytesException("no items of family " + family));
  }

  /** Whether a restore has begun in the group and not ended. */
  public static boolean isMarked(StorageView view) {
    return mark(view).isPresent();
  }

  /** The id of the restore in progress, if any. */
  static Optional<Bytes> mark(StorageView view) {
    return view.get(MARK).map(RestoreMachine::id);
  }

  private static Bytes id(Bytes row) {
    ByteReader reader = new ByteReader(row);
    if (reader.u8() != FORMAT) {
      throw new CorruptEntryException("the mark of a restore is of another format: " + row);
    }
    return reader.rest();
  }

  private static boolean isEmpty(StorageView view) {
    for (KeyRange range : CONTENT) {
      try (StorageCursor rows = view.scan(range)) {
        if (rows.next()) {
          return false;
        }
      }
    }
    return true;
  }
}
