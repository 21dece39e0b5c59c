package io.raftwood.cache.machine;

import io.raftwood.cache.CacheCommand;
import io.raftwood.cache.CacheCommandCodec;
import io.raftwood.cache.WritePosition;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The housekeeper of a cache group: its leader proposes the budget, purges of expired records, and
 * eviction of the least recently used ones before the budget is exhausted.
 *
 * <p>Eviction gives a second chance: the oldest-written record goes, unless it was read since it
 * was last looked at; then it moves to the end. After a change of leaders nothing counts as read.
 */
public final class CacheKeeper implements Housekeeper {
  /** Records removed by one purge: some milliseconds of work on the apply thread. */
  private static final int PURGE_RECORDS = 1000;

  private static final int EVICT_RECORDS = 4000;

  /** Eviction starts at this percentage of the budget and stops at {@link #LOW_WATER}. */
  private static final long HIGH_WATER = 95;

  private static final long LOW_WATER = 90;

  private final CacheActivity activity;
  private final long budget;

  /** Purge and eviction alternate while both are due. */
  private volatile boolean purgedLast;

  public CacheKeeper(CacheActivity activity, long budget) {
    this.activity = activity;
    this.budget = budget;
  }

  /** One row for each name that ends after {@code fromMillis}, up to {@code toMillis}. */
  public static List<KeyRange> ending(long fromMillis, long toMillis) {
    return CacheRowKeys.EXPIRIES.stream()
        .map(index -> CacheRowKeys.expiries(index, fromMillis + 1, toMillis + 1))
        .toList();
  }

  @Override
  public Optional<Command> next(StorageView view, long clockMillis) {
    CacheStats figures = CacheStats.read(view);
    if (figures.budget() != budget) {
      return command(new CacheCommand.SetBudget(budget));
    }
    boolean full = figures.bytes() > budget / 100 * HIGH_WATER;
    boolean purges = !(full && purgedLast) && purgeDue(view, clockMillis);
    purgedLast = purges && full;
    if (purges) {
      return command(new CacheCommand.Purge(PURGE_RECORDS));
    }
    return full ? command(eviction(view, figures)) : Optional.empty();
  }

  private static Optional<Command> command(CacheCommand command) {
    return Optional.of(Command.of(Family.CACHE.id(), CacheCommandCodec.encode(command)));
  }

  private static boolean purgeDue(StorageView view, long clockMillis) {
    for (KeyRange index : CacheRowKeys.EXPIRIES) {
      try (StorageCursor expiries = view.scan(index)) {
        if (expiries.next() && CacheRowKeys.expiryMillis(expiries.key()) <= clockMillis) {
          return true;
        }
      }
    }
    try (StorageCursor doomed = view.scan(CacheRowKeys.doomed())) {
      return doomed.next();
    }
  }

  private CacheCommand eviction(StorageView live, CacheStats figures) {
    List<WritePosition> removed = new ArrayList<>();
    List<WritePosition> kept = new ArrayList<>();
    long surplus = figures.bytes() - budget / 100 * LOW_WATER;
    try (StorageSnapshot view = live.moment();
        StorageCursor cursor = view.scan(CacheRowKeys.ordersFrom(figures.oldest()))) {
      while (surplus > 0 && removed.size() + kept.size() < EVICT_RECORDS && cursor.next()) {
        OrderRow order = OrderRow.decode(cursor.value());
        if (activity.takeRead(order.database(), order.id())) {
          kept.add(CacheRowKeys.place(cursor.key()));
        } else {
          removed.add(CacheRowKeys.place(cursor.key()));
          surplus -= bytesOf(view, order);
        }
      }
    }
    return new CacheCommand.Evict(removed, kept);
  }

  /** The record's size; 0 if it was removed meanwhile. */
  private static long bytesOf(StorageView view, OrderRow order) {
    int keyBytes = order.id().key().length();
    if (!order.id().inTable()) {
      return view.get(CacheRowKeys.name(order.database(), order.id().key()))
          .map(row -> CacheStats.bytesOfPlain(keyBytes, NameRow.decode(row).value().length()))
          .orElse(0L);
    }
    int tableBytes = order.id().table().length();
    return view.get(CacheRowKeys.field(order.generation(), order.id().key()))
        .map(FieldRow::decode)
        .map(row -> CacheStats.bytesOfField(tableBytes, keyBytes, row.value().length()))
        .orElse(0L);
  }
}
