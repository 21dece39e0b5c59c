package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.storage.CacheCounter;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.ReadAhead;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A tablet as its batches read it. A scan of the tablet itself writes out the buffered rows, opens
 * an iterator and passes tombstones, and the scripts of a job queue scan several times for each
 * job. So this view keeps a {@link Window} of each object that was lately created or scanned, and
 * applies every commit to it. A level of a sorted set's counts, where each change of a score seeks
 * anywhere, has a window whole or not at all. The view also keeps the texts of scripts, which are
 * too large for the {@link RowCache}.
 *
 * <p>For the one thread that fills and commits batches.
 */
final class ApplyView implements StorageView {
  /** After so many changed rows without a scan, windows are not worth their upkeep. */
  static final int IDLE_CHANGES_MAX = 1 << 15;

  /** No command is charged for extending a window, which may end at a large value. */
  private static final int EXTENSIONS_PER_COMMIT = 8;

  /** After so many lookups of marks in the tablet, one scan of them all is cheaper. */
  static final int MARK_LOOKUPS_PER_SCAN = 256;

  /** The lowest level of counts of about 200,000 members fits. */
  static final int COUNTS_BYTES_MAX = 384 << 10;

  /** Loading so much of a window costs a fraction of a seek in the tablet. */
  private static final int LOADED_BYTES_PER_SEEK = 512;

  private final StorageView tablet;
  private final ReadAhead ahead;
  private final Caches caches;
  private long owner;
  private long commits;
  private long extensions;
  private long markLookups;

  /**
   * What seeks have yet to pay of the last load of counts, so that evictions cause no thrashing.
   */
  private int loadDebtBytes;

  /** There are windows only while this is positive. */
  private int changesLeft;

  /**
   * What the views of a node share.
   *
   * @param windows by the prefix of their object
   * @param scripts rows by their key
   * @param owners gives a new number each time
   */
  record Caches(ApplyCache<Window> windows, ApplyCache<Bytes> scripts, LongSupplier owners) {
    Caches(LongSupplier owners) {
      this(
          new ApplyCache<>(Math.toIntExact(MemoryPlan.APPLY_WINDOWS.bytes())),
          new ApplyCache<>(Math.toIntExact(MemoryPlan.SCRIPT_TEXTS.bytes())),
          owners);
    }
  }

  ApplyView(StorageView tablet, DiskReads disk, Caches caches) {
    this.ahead = new ReadAhead(tablet, disk);
    this.tablet = tablet;
    this.caches = caches;
    forget();
  }

  /** Abandons all that is cached; the entries of others will evict it. */
  void forget() {
    owner = caches.owners().getAsLong();
    changesLeft = 0;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    if (KeySections.isOfScripts(key)) {
      return scriptRow(key);
    }
    Window window = windowWith(key);
    if (window != null) {
      return window.get(key);
    }
    KeySections.marks(key).ifPresent(this::missedMark);
    return ahead.get(key);
  }

  /**
   * Every deletion of a key looks for its mark, and hardly a key has one. While the marks do not
   * fit a window, the attempts back off exponentially.
   */
  private void missedMark(Bytes prefix) {
    if (++markLookups < MARK_LOOKUPS_PER_SCAN || Long.bitCount(markLookups) > 1) {
      return;
    }
    Window window = new Window(KeyRange.prefix(prefix));
    if (load(window)) {
      markLookups = 0;
      changesLeft = IDLE_CHANGES_MAX;
      keep(prefix, window);
    }
  }

  /** Fills an empty window with the rows of its range; false if they do not fit. */
  private boolean load(Window window) {
    try (StorageCursor rows = tablet.scan(window.range())) {
      while (rows.next()) {
        if (!window.change(rows.key(), Optional.of(rows.value()))) {
          return false;
        }
      }
    }
    return true;
  }

  /** The window of a level of counts, or null. A level that is too large gets one of no range. */
  private Window counts(Bytes level) {
    Window window = caches.windows().get(owner, level);
    if (window == null && loadDebtBytes > 0) {
      loadDebtBytes -= LOADED_BYTES_PER_SEEK;
    } else if (window == null) {
      Window whole = new Window(KeyRange.prefix(level), COUNTS_BYTES_MAX);
      window = load(whole) ? whole : new Window(KeyRange.of(level, level));
      loadDebtBytes = whole.bytes();
      keep(level, window);
    }
    return window;
  }

  private Optional<Bytes> scriptRow(Bytes key) {
    Bytes kept = caches.scripts().get(owner, key);
    CacheCounter.SCRIPT.count(kept != null);
    if (kept != null) {
      return Optional.of(kept);
    }
    Optional<Bytes> found = tablet.get(key);
    found
        .filter(row -> row.length() <= StoredValues.SMALL_BYTES)
        .ifPresent(row -> caches.scripts().put(owner, key, row, row.length()));
    return found;
  }

  /** The window whose range has {@code key}, or null. */
  private Window windowWith(Bytes key) {
    Optional<Bytes> object = changesLeft > 0 ? KeySections.windowed(key) : Optional.empty();
    Window window = object.isPresent() ? caches.windows().get(owner, object.get()) : null;
    return window != null && window.range().contains(key) ? window : null;
  }

  @Override
  public void prefetch(List<Bytes> keys) {
    tablet.prefetch(keys);
  }

  @Override
  public Optional<ReadAhead> readAhead() {
    return Optional.of(ahead);
  }

  @Override
  public StorageCursor scan(KeyRange range) {
    return cursor(range, false);
  }

  @Override
  public StorageCursor scanBackward(KeyRange range) {
    return cursor(range, true);
  }

  private StorageCursor cursor(KeyRange range, boolean backward) {
    ahead.noticeMisses();
    Optional<Bytes> object = KeySections.object(range);
    if (object.isEmpty() || range.isEmpty()) {
      return ofTablet(range, backward);
    }
    changesLeft = IDLE_CHANGES_MAX;
    boolean ofCounts = KeySections.isOfCounts(object.get());
    Window known = ofCounts ? counts(object.get()) : caches.windows().get(owner, object.get());
    if (ofCounts && (known == null || known.range().isEmpty())) {
      CacheCounter.WINDOW.count(false);
      return ofTablet(range, backward);
    }
    long opened = commits;
    Consumer<Window> found =
        window -> {
          if (commits == opened) {
            keep(object.get(), window);
          }
        };
    return new WindowCursor(
        tablet,
        range,
        backward,
        known,
        new WindowCursor.Keeper(found, () -> extensions++ < EXTENSIONS_PER_COMMIT));
  }

  private StorageCursor ofTablet(KeyRange range, boolean backward) {
    return backward ? tablet.scanBackward(range) : tablet.scan(range);
  }

  private void keep(Bytes object, Window window) {
    caches.windows().put(owner, object, window, window.bytes());
  }

  /** Follows a commit that the tablet has taken. */
  void committed(OverlayBatch batch) {
    commits++;
    extensions = 0;
    if (changesLeft > batch.changes() && batch.deletedRanges().isEmpty()) {
      changesLeft -= batch.changes();
      // First, since a window that began after its object's first row would lack that.
      beginWindows(batch);
    } else if (changesLeft > 0 || !batch.deletedRanges().isEmpty()) {
      forget();
    }
    batch.forEach(this::change);
  }

  /** An object that the batch has created is known whole, without a scan. */
  private void beginWindows(OverlayBatch batch) {
    KeyRange unused = batch.unused();
    if (unused.isEmpty()) {
      return;
    }
    batch.forEach((key, value) -> {
      if (unused.contains(key) && windowWith(key) == null) {
        KeySections.object(key)
            .map(KeyRange::prefix)
            .filter(unused::encloses)
            .ifPresent(rows -> keep(rows.from(), new Window(rows)));
      }
    });
  }

  private void change(Bytes key, Optional<Bytes> value) {
    if (KeySections.isOfScripts(key)) {
      caches.scripts().remove(owner, key);
    }
    Window window = windowWith(key);
    if (window == null) {
      return;
    }
    Bytes object = KeySections.windowed(key).orElseThrow();
    int before = window.bytes();
    boolean fits = window.change(key, value);
    boolean emptied = window.size() == 0 && window.range().from().equals(object);
    if (!fits || emptied && KeySections.marks(key).isEmpty()) {
      caches.windows().remove(owner, object);
    } else if (window.bytes() != before) {
      keep(object, window);
    }
  }
}
