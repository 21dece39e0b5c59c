package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.util.Optional;

/**
 * The part of a {@link StoredObject} that writes the fields of a hash, with their order and their
 * expiries. An expired field counts as absent, but keeps its rows until it is purged or replaced.
 */
final class StoredHash {
  /** Redis' default {@code hash-max-listpack-entries}. */
  private static final int ORDERED_FIELDS_MAX = 512;

  /** Redis' default {@code hash-max-listpack-value}, for names and values alike. */
  private static final int ORDERED_BYTES_MAX = 64;

  private final ApplyContext context;
  private final StorageBatch batch;
  private final StoredObject object;
  private final BranchBuffer branches;

  /** Whether the field that expires last may have lost its expiry. */
  private boolean latestRemoved;

  private long expiredRemoved;

  StoredHash(ApplyContext context, StoredObject object, BranchBuffer branches) {
    this.context = context;
    this.batch = context.batch();
    this.object = object;
    this.branches = branches;
  }

  private ObjectRow head() {
    return object.row().orElseThrow();
  }

  private boolean isLive(Bytes row) {
    long expiry = FieldRow.expiryMillis(row);
    return expiry == 0 || expiry > context.clockMillis();
  }

  /** Returns whether the field is new. */
  boolean put(Bytes field, Bytes value, long expiryMillis) {
    Bytes key = ObjectKeys.element(head().number(), field);
    Optional<Bytes> old = batch.get(key);
    boolean isNew = old.isEmpty() || !isLive(old.get());
    if (old.isEmpty()) {
      object.change(head().plus(1), 0);
    }
    expiredRemoved += old.isPresent() && isNew ? 1 : 0;
    Bytes before = old.orElse(Bytes.EMPTY);
    long serial =
        serial(isNew ? 0 : FieldRow.serial(before), Math.max(field.length(), value.length()));
    object.elements().put(key, old, FieldRow.encode(serial, expiryMillis, value));
    reindex(field, FieldRow.expiryMillis(before), expiryMillis);
    return isNew;
  }

  /** A hash that has grown large never gets an order again, so scan cursors stay valid. */
  private long serial(long present, int bytes) {
    HashDetail detail = HashDetail.of(head());
    if (!detail.isOrdered()) {
      return 0;
    }
    if (bytes > ORDERED_BYTES_MAX || head().size() > ORDERED_FIELDS_MAX) {
      change(detail.withNextSerial(0), 0);
      return 0;
    }
    if (present != 0) {
      return present;
    }
    change(detail.withNextSerial(detail.nextSerial() + 1), 0);
    return detail.nextSerial();
  }

  /** Returns whether there was such a field. */
  boolean remove(Bytes field) {
    Bytes key = ObjectKeys.element(head().number(), field);
    Optional<Bytes> old = batch.get(key).filter(this::isLive);
    old.ifPresent(row -> delete(key, field, row));
    return old.isPresent();
  }

  private void delete(Bytes key, Bytes field, Bytes row) {
    object.elements().remove(key, row);
    object.change(head().plus(-1), 1);
    reindex(field, FieldRow.expiryMillis(row), 0);
  }

  private void reindex(Bytes field, long before, long next) {
    if (before == next) {
      return;
    }
    HashDetail detail = HashDetail.of(head());
    if (before != 0) {
      expiries(detail).remove(batch, field, before);
      latestRemoved |= before == detail.latest();
      detail = detail.minusExpiry();
    }
    if (next != 0) {
      context.budget().notePurgeable(1);
      detail = detail.plusExpiry(next);
      expiries(detail).add(batch, field, next);
      latestRemoved &= next != detail.latest();
    }
    change(detail, before == 0 ? 0 : 1);
  }

  /** Removes expired fields, oldest first, while {@code budget} lasts; returns whether any. */
  boolean purge(PurgeBudget budget) {
    FieldExpiries expiries = expiries(HashDetail.of(head()));
    long earliest = 0;
    try (StorageCursor rows = batch.first(expiries.all(), false, budget.rowsLeft() + 1)) {
      while (rows.next()) {
        earliest = expiries.expiryMillis(rows.key());
        if (earliest > context.clockMillis() || !budget.isLeft()) {
          break;
        }
        Bytes field = expiries.field(batch, rows.key());
        Bytes key = ObjectKeys.element(head().number(), field);
        Bytes row = batch.get(key).orElseThrow();
        budget.take(field.length() + (long) row.length());
        // The batch keeps the key.
        context.budget().take(key.length());
        delete(key, field, row);
        expiredRemoved++;
      }
    }
    HashDetail detail = HashDetail.of(head());
    change(detail.between(earliest, detail.latest()), 0);
    return expiredRemoved > 0;
  }

  /** Completes the head before it is saved; returns whether only expired fields are left. */
  boolean settle() {
    HashDetail detail = HashDetail.of(head());
    if (latestRemoved && detail.expiring() > 0) {
      change(detail.between(detail.earliest(), expiries(detail).last(batch)), 0);
    }
    boolean ended = detail.expiring() > 0 && !head().liveAt(context.clockMillis());
    if (expiredRemoved > 0 || ended) {
      context.budget().noteExpiredFields(expiredRemoved + (ended ? detail.expiring() : 0));
      object.report(EventName.HEXPIRED);
    }
    latestRemoved = false;
    expiredRemoved = 0;
    return ended;
  }

  private FieldExpiries expiries(HashDetail detail) {
    return new FieldExpiries(head(), detail, branches);
  }

  private void change(HashDetail detail, int removals) {
    object.change(head().withDetail(detail.encode()), removals);
  }
}
