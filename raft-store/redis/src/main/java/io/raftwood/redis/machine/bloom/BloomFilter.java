package io.raftwood.redis.machine.bloom;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.BloomArchive;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.BloomHeader;
import io.raftwood.kv.redis.BloomHeader.Layer;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.machine.command.WorkLimit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A scalable Bloom filter within one command. It keeps the blocks that it changes until {@link
 * #writeTo}, so a command that exceeds a limit changes nothing. Its hashing is part of the format.
 */
final class BloomFilter {
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;
  private static final int STEPS_PER_BIT = 8;
  static final int STEPS_PER_LAYER = 32;

  /** So many unchanged blocks are kept: all of a small filter. */
  private static final int CACHED_MAX = 1024;

  private final BloomHeader header;
  private final Optional<FoundObject> rows;
  private final WorkAccount account;
  private final List<Layer> layers;
  private final Map<Long, Block> blocks = new HashMap<>();
  private long items;
  private long digest;

  /** The bits of one row. */
  private static final class Block {
    final byte[] bits;
    final boolean stored;
    boolean changed;

    Block(Optional<Bytes> row) {
      stored = row.isPresent();
      bits = row.map(Bytes::toArray).orElseGet(() -> new byte[BloomHeader.BLOCK_BYTES]);
    }
  }

  /** The two hashes from which all bits of an item follow. */
  private record Probe(long first, long stride) {
    static Probe of(Bytes item) {
      long first = ObjectKeys.hash(item, 0);
      return new Probe(first, ObjectKeys.hash(item, first));
    }

    /** Mixed once more, or the bits of two items would often lie on one line in a small layer. */
    long bit(Layer layer, int number) {
      long mixed = first + number * stride;
      mixed = (mixed ^ mixed >>> Integer.SIZE) * GOLDEN_RATIO;
      return Long.remainderUnsigned(
          mixed ^ mixed >>> Integer.SIZE, layer.blocks() * BloomHeader.BLOCK_BITS);
    }
  }

  /** What an add has done. */
  enum Outcome {
    ADDED,
    KNOWN,
    FULL
  }

  private BloomFilter(BloomHeader header, Optional<FoundObject> rows, WorkAccount account) {
    this.header = header;
    this.rows = rows;
    this.account = account;
    this.layers = header.layers();
    this.items = header.items();
    this.digest = header.digest();
    account.steps((long) STEPS_PER_LAYER * layers.size());
  }

  /** A new filter. It has its first block from the start, since every object has an element. */
  static BloomFilter empty(BloomHeader header, WorkAccount account) {
    BloomFilter filter = new BloomFilter(header, Optional.empty(), account);
    filter.block(0).changed = true;
    return filter;
  }

  /** A stored filter; refuses one that lacks blocks, which would deny items that it was given. */
  static BloomFilter of(FoundObject stored, WorkAccount account) {
    if (!BloomArchive.isComplete(stored)) {
      throw new RefusedException(
          new RedisReply.Error(
              "LOADING",
              "the filter is being imported; if that has ended, repeat it with --overwrite"));
    }
    return new BloomFilter(BloomHeader.decode(stored.detail()), Optional.of(stored), account);
  }

  boolean contains(Bytes item) {
    return contains(probe(item));
  }

  private Probe probe(Bytes item) {
    account.steps(STEPS_PER_LAYER + item.length() / 2);
    return Probe.of(item);
  }

  /** The newest layer has the most items. */
  private boolean contains(Probe probe) {
    for (int i = layers.size() - 1; i >= 0; i--) {
      if (contains(layers.get(i), probe)) {
        return true;
      }
    }
    return false;
  }

  private boolean contains(Layer layer, Probe probe) {
    for (int number = 0; number < layer.hashes(); number++) {
      long bit = probe.bit(layer, number);
      if ((block(blockOf(layer, bit)).bits[byteOf(bit)] & maskOf(bit)) == 0) {
        return false;
      }
    }
    return true;
  }

  /** Adds {@code item}; {@code limit} is charged for each block that changes. */
  Outcome add(Bytes item, WorkLimit limit) {
    Probe probe = probe(item);
    if (contains(probe)) {
      return Outcome.KNOWN;
    }
    if (items >= layers.getLast().itemsEnd() && !header.grow(layers)) {
      return Outcome.FULL;
    }
    Layer layer = layers.getLast();
    for (int number = 0; number < layer.hashes(); number++) {
      long bit = probe.bit(layer, number);
      Block block = block(blockOf(layer, bit));
      if (!block.changed && (block.bits[byteOf(bit)] & maskOf(bit)) == 0) {
        limit.take(Bytes.wrap(block.bits));
        block.changed = true;
        blocks.put(blockOf(layer, bit), block);
      }
      block.bits[byteOf(bit)] |= maskOf(bit);
    }
    items++;
    // The order decides which layer an item is in.
    digest = digest * GOLDEN_RATIO + probe.stride;
    return Outcome.ADDED;
  }

  private static long blockOf(Layer layer, long bit) {
    return layer.firstBlock() + bit / BloomHeader.BLOCK_BITS;
  }

  private static int byteOf(long bit) {
    return (int) (bit % BloomHeader.BLOCK_BITS / Byte.SIZE);
  }

  private static byte maskOf(long bit) {
    return (byte) (1 << bit % Byte.SIZE);
  }

  private Block block(long number) {
    account.steps(STEPS_PER_BIT);
    Block block = blocks.get(number);
    if (block == null) {
      block = new Block(rows.flatMap(found -> found.get(BloomHeader.blockName(number))));
      if (blocks.size() < CACHED_MAX) {
        blocks.put(number, block);
      }
    }
    return block;
  }

  /** Stores what has changed in {@code object}, which it creates if need be. */
  void writeTo(StoredObject object, EventName event) {
    List<Long> changed =
        blocks.keySet().stream().filter(number -> blocks.get(number).changed).sorted().toList();
    if (changed.isEmpty()) {
      return;
    }
    if (rows.isEmpty()) {
      object.begin(ObjectType.BLOOM);
    }
    for (long number : changed) {
      Block block = blocks.get(number);
      object.overwrite(
          BloomHeader.blockName(number),
          block.stored ? BloomHeader.BLOCK_BYTES : StoredObject.ABSENT,
          Bytes.wrap(block.bits));
    }
    object.describe(header.with(items, object.found().orElseThrow().size(), digest).encode());
    object.save(event);
  }
}
