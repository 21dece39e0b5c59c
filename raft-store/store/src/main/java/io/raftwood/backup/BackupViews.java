package io.raftwood.backup;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.apply.OwnershipRow;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.StorageSnapshot;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The open backup views of this node. Concurrent backups are limited, since a view keeps compaction
 * from dropping overwritten rows. A backup's views are closed when it neither reads nor renews
 * them. Thread-safe.
 */
public final class BackupViews implements AutoCloseable {
  /** Most backups at a time, each with one view of a group at most. */
  public static final int BACKUPS_MAX = 8;

  /** The idle timeout of a backup's views. */
  public static final Duration IDLE_MAX = Duration.ofMinutes(1);

  private final Source source;
  private final List<Archive> archives;
  private final Supplier<String> ids;
  private final LongSupplier nanoClock;
  private final Map<String, Open> open = new ConcurrentHashMap<>();
  private final AtomicLong bytesRead = new AtomicLong();

  /** Each backup's last activity. Guarded by {@code this}, as are additions to the views. */
  private final Map<String, Long> lastUseNanos = new HashMap<>();

  /**
   * Views of what {@code source} has.
   *
   * @param ids makes ids that nobody guesses
   * @param nanoClock monotonic time, as {@link System#nanoTime}
   */
  public BackupViews(
      Source source, List<Archive> archives, Supplier<String> ids, LongSupplier nanoClock) {
    this.source = source;
    this.archives = List.copyOf(archives);
    this.ids = ids;
    this.nanoClock = nanoClock;
  }

  /** The replicas of this node. */
  @FunctionalInterface
  public interface Source {
    /**
     * The state of {@code group} here at a read index that is asked for now. Fails with a {@link
     * io.raftwood.raft.failure.ReplicationException}, also if no replica of it runs here.
     */
    CompletableFuture<StorageSnapshot> hold(String group, Deadline deadline, Executor executor);

    /** The slots of {@code group} by the cluster map, which may lag behind a split. */
    default SlotRange slotsOf(String group) {
      return SlotRange.ALL;
    }

    /** The cluster's rule. */
    default SlotRule rule() {
      return SlotRule.WHOLE_NAME;
    }
  }

  /** A view that is open. */
  private record Open(String backup, String group, StorageSnapshot moment) {}

  /**
   * Admits {@code backup}, or keeps its views for another {@link #IDLE_MAX}.
   *
   * @return false if there are too many others
   */
  public synchronized boolean renew(String backup) {
    if (!lastUseNanos.containsKey(backup) && lastUseNanos.size() >= BACKUPS_MAX) {
      return false;
    }
    lastUseNanos.put(backup, nanoClock.getAsLong());
    return true;
  }

  /** Opens a view that counts as a backup by itself. */
  public CompletableFuture<BackupView> begin(String group, Deadline deadline, Executor executor) {
    String id = ids.get();
    return begin(id, id, group, deadline, executor)
        .whenComplete((view, failure) -> {
          if (failure != null) {
            end(id);
          }
        });
  }

  /**
   * Opens a view of {@code group} in place of the one that {@code backup} has; everything
   * acknowledged before this call is in it. Fails as {@link Source#hold}, and with {@link
   * OverloadedException} when there are too many backups.
   */
  public CompletableFuture<BackupView> begin(
      String backup, String group, Deadline deadline, Executor executor) {
    return begin(ids.get(), backup, group, deadline, executor);
  }

  private CompletableFuture<BackupView> begin(
      String id, String backup, String group, Deadline deadline, Executor executor) {
    if (!renew(backup)) {
      return CompletableFuture.failedFuture(
          new OverloadedException(BACKUPS_MAX + " backups are in progress"));
    }
    // Read first, so that the map is not newer than the view.
    SlotRange mapped = source.slotsOf(group);
    return source
        .hold(group, deadline, executor)
        .thenApplyAsync(moment -> show(id, new Open(backup, group, moment), mapped), executor);
  }

  /** Takes over {@code moment}, a past state of {@code group}, as a view of {@code backup}. */
  public BackupView adopt(String backup, String group, StorageSnapshot moment) {
    return show(ids.get(), new Open(backup, group, moment), source.slotsOf(group));
  }

  /** Whether {@code backup} was admitted and has not ended. */
  public synchronized boolean isActive(String backup) {
    return lastUseNanos.containsKey(backup);
  }

  private BackupView show(String id, Open view, SlotRange mapped) {
    keep(id, view);
    StorageSnapshot moment = view.moment;
    SlotRange slots = OwnershipRow.read(moment).slots().intersect(mapped);
    return new BackupView(
        id,
        view.group,
        Position.read(moment),
        slots,
        source.rule(),
        RestoreMachine.mark(moment),
        archives.stream().allMatch(archive -> archive.isRedisAlone(moment)),
        slots.contains(0)
            && archives.stream()
                .anyMatch(one -> one.family() == Family.REDIS.id() && one.count(moment) > 0));
  }

  private synchronized void keep(String id, Open view) {
    if (!lastUseNanos.containsKey(view.backup)) {
      view.moment.close();
      throw new GroupUnavailableException("the backup has ended");
    }
    closeViews((other, was) -> was.backup.equals(view.backup) && was.group.equals(view.group));
    open.put(id, view);
  }

  /** About how many items the view has, of all families; see {@link Archive#count}. */
  public long count(String id) {
    return read(id, view -> archives.stream().mapToLong(archive -> archive.count(view)).sum());
  }

  /**
   * Reads a page of {@code family}'s items; see {@link Archive#page}. Takes as long as the page.
   *
   * @throws NoSuchViewException when no view {@code id} is open
   * @throws io.raftwood.bytes.MalformedBytesException when the family or place is unknown
   */
  public ArchivePage page(String id, int family, Bytes after, int bytesMax) {
    return metered(read(id, view -> archive(family).page(view, after, bytesMax)));
  }

  /** Like {@link #page}, but uses {@link Archive#pageAsStored}. */
  public ArchivePage pageAsStored(String id, int family, Bytes after, int bytesMax) {
    return metered(read(id, view -> archive(family).pageAsStored(view, after, bytesMax)));
  }

  private ArchivePage metered(ArchivePage page) {
    bytesRead.addAndGet(page.items().stream().mapToLong(Bytes::length).sum());
    return page;
  }

  private synchronized void used(Open view) {
    lastUseNanos.replace(view.backup, nanoClock.getAsLong());
  }

  private <T> T read(String id, Function<StorageSnapshot, T> reader) {
    Open view = open.get(id);
    if (view == null) {
      throw new NoSuchViewException(id);
    }
    used(view);
    try {
      T result = reader.apply(view.moment);
      used(view);
      return result;
    } catch (IllegalStateException e) {
      // The replica has closed the snapshot: it was replaced or is stopping.
      end(id);
      throw new NoSuchViewException(id);
    }
  }

  private Archive archive(int family) {
    return archives.stream()
        .filter(one -> one.family() == family)
        .findFirst()
        .orElseThrow(() -> new MalformedBytesException("no items of family " + family));
  }

  /** Closes the view {@code id}, or ends the backup {@code id} with all its views. */
  public void end(String id) {
    synchronized (this) {
      lastUseNanos.remove(id);
    }
    closeViews((viewId, view) -> viewId.equals(id) || view.backup.equals(id));
  }

  private void closeViews(BiPredicate<String, Open> which) {
    open.forEach((id, view) -> {
      if (which.test(id, view) && open.remove(id, view)) {
        view.moment.close();
      }
    });
  }

  /** Ends idle backups; called periodically. */
  public void tick() {
    idleFor(IDLE_MAX).forEach(this::end);
  }

  private synchronized List<String> idleFor(Duration time) {
    long now = nanoClock.getAsLong();
    return lastUseNanos.keySet().stream()
        .filter(backup -> now - lastUseNanos.get(backup) >= time.toNanos())
        .toList();
  }

  public int open() {
    return open.size();
  }

  /** Bytes of items read since the start. */
  public long bytesRead() {
    return bytesRead.get();
  }

  @Override
  public void close() {
    idleFor(Duration.ZERO).forEach(this::end);
  }
}
