package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;

/**
 * The bytes of a database in one group. Those of strings and measured objects are counted. For the
 * other objects, this walks over the heads, in steps, and draws a sample that is stratified by type
 * and length. Large objects are kept by name: one of them can outweigh all others, and go at once.
 * Not thread-safe.
 */
public final class SizeSurvey {
  private static final int LARGE_MAX = 64;
  private static final int LARGE_ELEMENTS = 1024;
  private static final long LARGE_BYTES = 256 << 10;

  /** A stratum is rare up to this many objects; a large one among them stands for no others. */
  private static final int RARE = 16;

  /** Objects that were added after the walk may be of another kind, so it extrapolates little. */
  private static final double GROWTH_MAX = 1.25;

  /** Low, since too high an estimate would evict keys. */
  private static final int UNSEEN_ELEMENT_BYTES = 8;

  private static final double DRIFT_MAX = 0.05;

  /** A stratum has one outlier for so much density: a thin sample cannot spare any. */
  private static final int DENSITY_PER_OUTLIER = 256;

  private final int density;
  private final Map<Integer, Stratum> strata = new TreeMap<>();
  private final List<Large> large = new ArrayList<>();
  private KeyRange ahead = ObjectKeys.heads(SlotRange.ALL);
  private boolean complete;

  /** These three leave out the large objects. */
  private long objects;

  private long elements;
  private long nameBytes;
  private long removedBytes;

  /** An object, with the estimated bytes of its elements. */
  public record Weighed(Bytes head, long elements, long bytes) {}

  private record Large(Weighed seen, long created, double typicalBytes) {
    double bytesWith(long elements) {
      return elements < seen.elements()
          ? (double) seen.bytes() * elements / seen.elements()
          : seen.bytes() + typicalBytes * (elements - seen.elements());
    }
  }

  /** The bytes of the measured and of the large objects now, and the counts of the others. */
  private record Present(long countedBytes, double largeBytes, long objects, long elements) {}

  private static final class Stratum {
    private long objects;
    private long elements;
    private long nextSampled;
    private long sampledElements;
    private long sampledBytes;

    /** The heaviest of the sample stand for no others: one huge value would count many times. */
    private final Queue<Weighed> outliers =
        new PriorityQueue<>(Comparator.comparingLong(Weighed::bytes));

    void add(Weighed sampled, int outliersMax) {
      outliers.add(sampled);
      if (outliers.size() > outliersMax) {
        Weighed typical = outliers.remove();
        sampledBytes += typical.bytes();
        sampledElements += typical.elements();
      }
    }

    double typicalBytes() {
      long typical = elements - outliers.stream().mapToLong(Weighed::elements).sum();
      return (double) sampledBytes / Math.max(1, sampledElements) * typical;
    }

    long outlierBytes() {
      return outliers.stream().mapToLong(Weighed::bytes).sum();
    }
  }

  /** Samples the first {@code density} objects of each stratum, and then ever fewer. */
  public SizeSurvey(int density) {
    this.density = density;
  }

  /** Walks on for about {@code workMax} steps of a cursor; returns how many it took. */
  public long advance(StorageView database, Ownership ownership, long workMax) {
    Catalogue.Objects all = Catalogue.objects(database);
    complete |= all.unmeasured() == 0;
    if (complete) {
      return 0;
    }
    long largeFrom = Math.max(LARGE_ELEMENTS, all.unmeasuredElements() / LARGE_MAX);
    long work = 0;
    try (StorageCursor heads = database.scan(ahead)) {
      while (heads.next()) {
        Bytes head = heads.key();
        if (work >= workMax) {
          ahead = new KeyRange(head, ahead.to());
          return work;
        }
        work += 1 + head.length() / 256;
        ObjectRow object = ObjectRow.decode(heads.value());
        if (!object.count().measured() && !ForeignRows.isForeign(ownership, head)) {
          work += visit(database, head, object, largeFrom);
        }
      }
    }
    complete = true;
    return work;
  }

  private long visit(StorageView database, Bytes head, ObjectRow object, long largeFrom) {
    int magnitude = Long.numberOfLeadingZeros(object.size()) / 2;
    Stratum stratum =
        strata.computeIfAbsent(
            object.type().number() * Long.SIZE + magnitude, key -> new Stratum());
    long work = 0;
    if (stratum.objects >= stratum.nextSampled || object.size() >= largeFrom) {
      ElementSample sample = new ElementSample(database, object);
      long bytes = sample.objectBytes();
      Weighed weighed = new Weighed(head, object.size(), bytes);
      work = sample.work();
      if (object.size() >= largeFrom
          ? large.size() < 2 * LARGE_MAX
          : bytes >= LARGE_BYTES && stratum.objects < RARE && large.size() < LARGE_MAX) {
        large.add(new Large(weighed, object.created(), sample.typicalBytes()));
        return work;
      }
      stratum.add(weighed, density / DENSITY_PER_OUTLIER);
      stratum.nextSampled = stratum.objects + 1 + stratum.objects / density;
    }
    stratum.objects++;
    stratum.elements += object.size();
    objects++;
    elements += object.size();
    nameBytes += ObjectKeys.name(head).length();
    return work;
  }

  /** Takes out an object that goes or is measured. By the counts, it would be an average one. */
  public void forget(Weighed removed) {
    Bytes head = removed.head();
    if ((complete || head.compareTo(ahead.from()) < 0)
        && large.stream().noneMatch(one -> one.seen().head().equals(head))) {
      objects = Math.max(0, objects - 1);
      elements = Math.max(0, elements - removed.elements());
      removedBytes += ObjectKeys.name(head).length() + removed.bytes();
    }
  }

  public boolean isComplete() {
    return complete;
  }

  /** Whether the objects that it has seen are, on average, as long as all are. */
  public boolean isRepresentative(StorageView database) {
    Present now = present(database);
    return isNear(now.elements(), (double) elements / Math.max(1, objects) * now.objects());
  }

  /** Whether the database has about the objects and elements that it has seen. */
  public boolean isCurrent(StorageView database) {
    Present now = present(database);
    return isNear(now.objects(), (double) objects) && isNear(now.elements(), (double) elements);
  }

  private static boolean isNear(long actual, double expected) {
    return Math.abs(actual - expected) <= DRIFT_MAX * actual;
  }

  /**
   * The bytes of all names and values, scaled to what {@code database} has now.
   *
   * @param extrapolates whether a walk that is not complete stands for the whole
   */
  public long bytes(StorageView database, boolean extrapolates) {
    Present now = present(database);
    double byObjects = (double) now.objects() / Math.max(1, objects);
    double scale =
        Math.min(
            extrapolates && !complete ? byObjects : Math.min(GROWTH_MAX, byObjects),
            (now.elements() + 1.0) / (elements + 1));
    double typical =
        nameBytes
            + strata.values().stream().mapToDouble(Stratum::typicalBytes).sum()
            - removedBytes;
    long outliers = strata.values().stream().mapToLong(Stratum::outlierBytes).sum();
    double seen =
        Math.min(1, scale) * Math.max(0, typical + outliers)
            + Math.max(0, scale - 1) * Math.max(0, typical);
    double unseen = Math.max(0, now.elements() - scale * elements) * UNSEEN_ELEMENT_BYTES;
    return Catalogue.totals(database).keys().size()
        + now.countedBytes()
        + Math.round(now.largeBytes() + seen + unseen);
  }

  private Present present(StorageView database) {
    Catalogue.Objects all = Catalogue.objects(database);
    long otherObjects = all.unmeasured();
    long otherElements = all.unmeasuredElements();
    double bytes = 0;
    for (Large one : large) {
      Optional<ObjectRow> row =
          database
              .get(one.seen().head())
              .map(ObjectRow::decode)
              .filter(found -> found.created() == one.created() && !found.count().measured());
      if (row.isPresent()) {
        otherObjects--;
        otherElements -= row.get().size();
        bytes += ObjectKeys.name(one.seen().head()).length() + one.bytesWith(row.get().size());
      }
    }
    return new Present(all.bytes(), bytes, Math.max(0, otherObjects), Math.max(0, otherElements));
  }
}
