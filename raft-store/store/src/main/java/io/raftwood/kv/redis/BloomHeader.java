package io.raftwood.kv.redis;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import java.util.ArrayList;
import java.util.List;

/**
 * What the head of a Bloom filter says about it, and each of its items in a backup; specified in
 * {@code docs/internals/formats}. Its layers follow from it, by arithmetic that is the same on
 * every JVM. Its rows are blocks of bits, numbered through all layers; an absent one has no bit
 * set.
 *
 * @param errorRate of all layers together
 * @param capacity of the first layer
 * @param expansion each further layer has so many times the capacity; 0 = there is none
 * @param items how many were added
 * @param blocks how many rows it has; with fewer, it is being imported
 * @param digest of the items that were added, which tells it from any other filter
 */
public record BloomHeader(
    double errorRate, long capacity, int expansion, long items, long blocks, long digest) {
  public static final int BLOCK_BYTES = 128;
  public static final int BLOCK_BITS = BLOCK_BYTES * Byte.SIZE;
  public static final double ERROR_RATE_MIN = 1e-50;
  public static final long CAPACITY_MAX = 1L << 30;
  public static final int EXPANSION_MAX = 1 << 15;

  private static final int LAYERS_MAX = 1024;
  private static final long LAYER_CAPACITY_MAX = 1L << 45;
  private static final double LN_2 = StrictMath.log(2);

  private static final Layout<BloomHeader> LAYOUT =
      f ->
          new BloomHeader(
              Double.longBitsToDouble(f.u64(header -> Double.doubleToLongBits(header.errorRate))),
              f.varint(BloomHeader::capacity, 1, CAPACITY_MAX),
              f.count(BloomHeader::expansion, 0, EXPANSION_MAX),
              f.counter(BloomHeader::items),
              f.varint(BloomHeader::blocks, 1, Long.MAX_VALUE),
              f.u64(BloomHeader::digest));

  /**
   * One plain filter. Each has half the error rate of the one before, so their sum is bounded.
   *
   * @param itemsEnd how many items fill it and all before it
   * @param hashes how many bits an item sets
   */
  public record Layer(long capacity, long itemsEnd, long firstBlock, long blocks, int hashes) {}

  /** Throws {@link MalformedBytesException} unless {@code bytes} are the header of a filter. */
  public static BloomHeader decode(Bytes bytes) {
    BloomHeader header = LAYOUT.decode(bytes);
    if (!(header.errorRate >= ERROR_RATE_MIN && header.errorRate < 1)) {
      throw new MalformedBytesException("an error rate of " + header.errorRate);
    }
    return header;
  }

  public Bytes encode() {
    return LAYOUT.encode(this);
  }

  /** The layers that hold its items; at least one. */
  public List<Layer> layers() {
    List<Layer> layers = new ArrayList<>(List.of(layer(0, capacity, 0, 0)));
    boolean grown = true;
    while (grown && layers.getLast().itemsEnd < items) {
      grown = grow(layers);
    }
    return layers;
  }

  /** Adds the next of its {@code layers}; false if it can have no more. */
  public boolean grow(List<Layer> layers) {
    Layer last = layers.getLast();
    return expansion > 0
        && layers.size() < LAYERS_MAX
        && last.capacity <= LAYER_CAPACITY_MAX / expansion
        && layers.add(
            layer(
                layers.size(),
                last.capacity * expansion,
                last.itemsEnd,
                last.firstBlock + last.blocks));
  }

  private Layer layer(int number, long itsCapacity, long itemsBefore, long firstBlock) {
    double hashes = -StrictMath.log(errorRate) / LN_2 + (expansion == 0 ? 0 : number + 1);
    long itsBlocks = (long) Math.ceil(itsCapacity * hashes / LN_2 / BLOCK_BITS);
    return new Layer(
        itsCapacity, itemsBefore + itsCapacity, firstBlock, itsBlocks, (int) Math.ceil(hashes));
  }

  public BloomHeader with(long newItems, long newBlocks, long newDigest) {
    return new BloomHeader(errorRate, capacity, expansion, newItems, newBlocks, newDigest);
  }

  /** The name of the element that has block {@code number}. */
  public static Bytes blockName(long number) {
    return new ByteWriter(Long.BYTES).u64(number).toBytes();
  }

  /** Whether these are the element and the value of an item: a header, then a block. */
  static boolean isItem(Bytes element, Bytes value) {
    if (element.length() != Long.BYTES || value.length() <= BLOCK_BYTES) {
      return false;
    }
    try {
      decode(value.slice(0, value.length() - BLOCK_BYTES));
      return true;
    } catch (MalformedBytesException e) {
      return false;
    }
  }
}
