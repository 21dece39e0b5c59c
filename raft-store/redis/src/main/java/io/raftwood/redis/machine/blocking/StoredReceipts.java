package io.raftwood.redis.machine.blocking;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.kv.machine.Sweeper;
import io.raftwood.kv.object.PoppedKeys;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.machine.RowSweep;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The receipts of one owner within a command. Changes are complete with {@link #save}. */
public final class StoredReceipts {
  private static final Bytes OWNERS = Bytes.of(Keyspace.RECEIPT.tag(), 1);
  private static final Bytes RECEIPTS = Bytes.of(Keyspace.RECEIPT.tag(), 2);

  /** Deletes the receipts of foreign keys. */
  public static final RowSweep TRIM = new RowSweep(KeyRange.prefix(RECEIPTS), StoredReceipts::trim);

  /** So many lookups cost less than a scan, for which the tablet writes out its buffered rows. */
  private static final int LOOKUPS_MAX = 512;

  private final CommandContext context;
  private final StorageBatch batch;
  private final Bytes owner;
  private long floor;
  private long count;

  /**
   * The row of an owner.
   *
   * @param floor no receipt has a lower serial, so that a scan passes few tombstones
   */
  private record Head(long floor, long count) {
    static final Layout<Head> LAYOUT =
        Layout.inFormat(1, f -> new Head(f.varint(Head::floor), f.varint(Head::count)));
  }

  public StoredReceipts(CommandContext context, ReceiptOwner owner) {
    this.context = context;
    this.batch = context.stored(0).context().batch();
    this.owner = ReceiptOwner.LAYOUT.encode(owner);
    Head head =
        batch.get(OWNERS.concat(this.owner)).map(Head.LAYOUT::decode).orElse(new Head(0, 0));
    this.floor = head.floor();
    this.count = head.count();
  }

  /** The owners in {@code group} and the numbers of their receipts, in the order of their rows. */
  public static Map<ReceiptOwner, Long> owners(StorageView group) {
    Map<ReceiptOwner, Long> owners = new LinkedHashMap<>();
    try (StorageCursor rows = group.scan(KeyRange.prefix(OWNERS))) {
      while (rows.next()) {
        owners.put(
            ReceiptOwner.LAYOUT.decode(rows.key().slice(OWNERS.length())),
            Head.LAYOUT.decode(rows.value()).count());
      }
    }
    return owners;
  }

  /** Like {@link #owners}, not counting the receipts that are yet to be trimmed. */
  static Map<ReceiptOwner, Long> withoutForeign(QueryContext group) {
    Map<ReceiptOwner, Long> owners = owners(group.view());
    if (!group.ownership().hasSplit() || Sweeper.progress(group.view()).isEmpty()) {
      return owners;
    }
    try (StorageCursor rows = group.view().scan(KeyRange.prefix(RECEIPTS))) {
      while (rows.next()) {
        if (Receipt.LAYOUT.decode(rows.value()).isForeign(group.ownership())) {
          owners.merge(ReceiptOwner.LAYOUT.decode(ownerOf(rows.key())), -1L, Long::sum);
        }
      }
    }
    return owners;
  }

  private static Optional<KeyRange> trim(ApplyContext context, Bytes key, Bytes value) {
    if (Receipt.LAYOUT.decode(value).isForeign(context.ownership())) {
      Bytes ownerRow = OWNERS.concat(ownerOf(key));
      Head head = Head.LAYOUT.decode(context.batch().get(ownerRow).orElseThrow());
      context.batch().put(ownerRow, Head.LAYOUT.encode(new Head(head.floor(), head.count() - 1)));
      context.batch().delete(key);
    }
    return Optional.empty();
  }

  private static Bytes ownerOf(Bytes receiptRow) {
    return receiptRow.slice(RECEIPTS.length(), receiptRow.length() - Long.BYTES);
  }

  private Bytes row(long serial) {
    return new ByteWriter().raw(RECEIPTS).raw(owner).u64(serial).toBytes();
  }

  /** Whether the owner has said that it is done with {@code serial}. */
  boolean isSettled(long serial) {
    return serial < floor;
  }

  Optional<Receipt> find(long serial) {
    return batch.get(row(serial)).map(Receipt.LAYOUT::decode);
  }

  void add(long serial, Receipt receipt) {
    batch.put(row(serial), Receipt.LAYOUT.encode(receipt));
    receipt.source().ifPresent(source -> keys(source).add(receipt.key(), receipt.revision()));
    count++;
  }

  /** Removes {@code receipt}, which is that of {@code serial}. */
  void remove(long serial, Receipt receipt, boolean putsBack) {
    batch.delete(row(serial));
    count--;
    if (receipt.isForeign(context.found(0).context().ownership())) {
      return;
    }
    Optional<Receipt.Source> source = receipt.source();
    if (source.isPresent() && putsBack) {
      new StoredObject(context.stored(source.get().database()).context(), receipt.key())
          .dropIfExpired();
    }
    if (source.isPresent()
        && keys(source.get()).remove(receipt.key(), receipt.revision())
        && putsBack) {
      receipt.putBack(context);
    }
  }

  /**
   * Removes the receipts below {@code serial}, the newest first, as long as {@code mayGoOn}.
   *
   * @return whether none is left
   */
  public boolean removeBelow(long serial, boolean putsBack, BooleanSupplier mayGoOn) {
    if (count == 0 || serial <= floor) {
      return true;
    }
    if (serial - floor <= LOOKUPS_MAX && Feature.TAKE_AND_SETTLE.isEnabledAt(context.level())) {
      return removeByLookups(serial, putsBack, mayGoOn);
    }
    try (StorageCursor rows = batch.scanBackward(KeyRange.of(row(floor), row(serial)))) {
      while (count > 0 && rows.next()) {
        if (!mayGoOn.getAsBoolean()) {
          return false;
        }
        long found = new ByteReader(rows.key().slice(rows.key().length() - Long.BYTES)).u64();
        remove(found, Receipt.LAYOUT.decode(rows.value()), putsBack);
      }
    }
    return true;
  }

  private boolean removeByLookups(long below, boolean putsBack, BooleanSupplier mayGoOn) {
    for (long serial = below - 1; serial >= floor && count > 0; serial--) {
      Optional<Receipt> found = find(serial);
      if (found.isPresent()) {
        if (!mayGoOn.getAsBoolean()) {
          return false;
        }
        remove(serial, found.get(), putsBack);
      }
    }
    return true;
  }

  /** No receipt is below {@code serial}, and none will be. */
  void raiseFloor(long serial) {
    floor = Math.max(floor, serial);
  }

  void save() {
    batch.put(OWNERS.concat(owner), Head.LAYOUT.encode(new Head(floor, count)));
  }

  /** Forgets the owner, which has no receipts. */
  void drop() {
    batch.delete(OWNERS.concat(owner));
  }

  private PoppedKeys keys(Receipt.Source source) {
    return new PoppedKeys(context.stored(source.database()).context().batch());
  }
}
