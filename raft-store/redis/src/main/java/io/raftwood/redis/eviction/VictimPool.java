package io.raftwood.redis.eviction;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.machine.Eviction;
import io.raftwood.kv.object.ElementSample;
import io.raftwood.kv.object.ObjectRow;
import io.raftwood.kv.object.SizeSurvey.Weighed;
import io.raftwood.kv.redis.EvictionPolicy;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Approximates LRU: the least recently used fifth of each sample may go. Not thread-safe. */
final class VictimPool {
  private static final int SAMPLED_PER_VICTIM = 5;
  private static final int NAME_BYTES_MAX = 128 << 10;

  /** Bounds the reading that tells the sizes of a batch's objects. */
  private static final long WORK_MAX = 100_000;

  /** The pause after a search of all keys has found none. */
  private static final int REST_ROUNDS = 10;

  private final int database;
  private final KeySampler sampler;
  private final Deque<Candidate> pool = new ArrayDeque<>();
  private int rest;
  private boolean exhausted;
  private long workLeft;

  /** The latest use among the candidates of the last sample; -1 before the first. */
  private long latestUse = -1;

  /** What tells when the keys of one group were last used. */
  record Uses(RecentReads reads, UseClock clock) {}

  private record Candidate(KeySampler.Key key, long lastUse) {}

  /** The keys for one command, their size, and the unmeasured objects among them. */
  record Batch(List<Eviction.Victim> victims, long bytes, List<Weighed> objects) {}

  VictimPool(int database, EvictionPolicy policy, Ownership ownership) {
    this.database = database;
    this.sampler = new KeySampler(database, policy, ownership);
  }

  /** Chooses keys of {@code wanted} bytes, or as many as one round may and are old enough. */
  Batch choose(StorageView rows, Uses uses, long wanted, long leastMillis, long heapBytes) {
    rest = Math.max(0, rest - 1);
    workLeft = WORK_MAX;
    sampler.beginRound(heapBytes);
    Map<Bytes, Eviction.Victim> chosen = new LinkedHashMap<>();
    List<Weighed> objects = new ArrayList<>();
    long bytes = 0;
    long nameBytes = 0;
    while (bytes < wanted
        && chosen.size() < Eviction.VICTIMS_MAX
        && nameBytes < NAME_BYTES_MAX
        && workLeft > 0
        && refill(rows, uses, chosen.keySet())
        && !age(uses.clock()).isBelow(leastMillis)) {
      Candidate next = pool.removeFirst();
      KeySampler.Key key = next.key();
      if (lastRead(key, uses) <= next.lastUse()) {
        chosen.put(key.name(), new Eviction.Victim(key.name(), key.modRevision()));
        nameBytes += key.name().length();
        bytes += key.name().length() + valueBytes(rows, key, objects);
      }
    }
    return new Batch(List.copyOf(chosen.values()), bytes, objects);
  }

  /** How old all candidates are. The oldest alone would say little about the next ones. */
  UsageReport.Age age(UseClock clock) {
    return latestUse < 0 ? UsageReport.Age.UNKNOWN : clock.ageOf(latestUse);
  }

  /** Whether the last search has found no key that may go. */
  boolean isExhausted() {
    return exhausted;
  }

  /**
   * Draws a sample if it needs one, within the round's bound; returns whether it has a candidate.
   */
  boolean refill(StorageView rows, Uses uses, Set<Bytes> chosen) {
    if (pool.isEmpty() && rest == 0) {
      Optional<List<KeySampler.Key>> sample = sampler.next(rows);
      List<KeySampler.Key> keys = sample.orElse(List.of());
      exhausted = sample.map(List::isEmpty).orElse(exhausted);
      rest = sample.isPresent() && keys.isEmpty() ? REST_ROUNDS : 0;
      keys.stream()
          .filter(key -> !chosen.contains(key.name()))
          .map(key ->
              new Candidate(
                  key, Math.max(uses.clock().timeOf(key.modRevision()), lastRead(key, uses))))
          .sorted(
              Comparator.comparingLong(Candidate::lastUse)
                  .thenComparingLong(one -> one.key().modRevision()))
          .limit(1 + keys.size() / SAMPLED_PER_VICTIM)
          .forEachOrdered(pool::add);
      latestUse = pool.isEmpty() ? latestUse : pool.getLast().lastUse();
    }
    return !pool.isEmpty();
  }

  private long lastRead(KeySampler.Key key, Uses uses) {
    return uses.reads().timeOf(RecentReads.hash(database, key.name()));
  }

  private long valueBytes(StorageView rows, KeySampler.Key key, List<Weighed> objects) {
    if (key.valueLength() >= 0) {
      return key.valueLength();
    }
    Bytes head = ObjectKeys.head(key.name());
    Optional<ObjectRow> object =
        rows.get(head).map(ObjectRow::decode).filter(row -> row.modRevision() == key.modRevision());
    if (object.isEmpty()) {
      return 0;
    }
    if (object.get().count().measured()) {
      return object.get().count().bytes();
    }
    ElementSample sample = new ElementSample(rows, object.get());
    workLeft -= sample.work();
    objects.add(new Weighed(head, object.get().size(), sample.objectBytes()));
    return sample.objectBytes();
  }
}
