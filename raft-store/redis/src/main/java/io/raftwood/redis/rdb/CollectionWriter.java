package io.raftwood.redis.rdb;

import io.raftwood.kv.redis.ScoreValue;
import java.util.function.BiConsumer;

/** Writes a count and then the elements, plainly. A server packs small values as it loads them. */
final class CollectionWriter implements ValueWriter {
  private final int encoding;
  private final Spool spool;
  private final BiConsumer<RdbOutput, RdbElement> encoder;
  private long count;

  private CollectionWriter(int encoding, Spool spool, BiConsumer<RdbOutput, RdbElement> encoder) {
    this.encoding = encoding;
    this.spool = spool;
    this.encoder = encoder;
  }

  static ValueWriter ofList(Spool spool) {
    return new CollectionWriter(RdbCodes.LIST, spool, (out, one) -> out.string(one.value()));
  }

  static ValueWriter ofSet(Spool spool) {
    return new CollectionWriter(RdbCodes.SET, spool, (out, one) -> out.string(one.name()));
  }

  static ValueWriter ofSortedSet(Spool spool) {
    return new CollectionWriter(
        RdbCodes.ZSET,
        spool,
        (out, one) ->
            out.string(one.name()).little(Double.doubleToLongBits(ScoreValue.score(one.value()))));
  }

  @Override
  public void add(RdbElement element) {
    count++;
    encoder.accept(new RdbOutput(spool), element);
  }

  @Override
  public int encoding() {
    return encoding;
  }

  @Override
  public void writeTo(RdbOutput out) {
    spool.moveTo(out.number(count));
  }

  @Override
  public void close() {
    spool.close();
  }
}
