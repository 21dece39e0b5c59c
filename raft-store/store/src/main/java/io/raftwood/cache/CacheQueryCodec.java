package io.raftwood.cache;

import static io.raftwood.cache.CacheFields.ID;
import static io.raftwood.cache.CacheFields.NAME;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.Variants;
import io.raftwood.cache.CacheQuery.Exist;
import io.raftwood.cache.CacheQuery.Get;
import io.raftwood.cache.CacheQuery.Stats;
import io.raftwood.cache.CacheQuery.TimeLeft;
import io.raftwood.raft.Family;

/**
 * The codec for queries of family {@link Family#CACHE}, specified in {@code
 * docs/internals/formats}.
 */
public final class CacheQueryCodec {
  private static final Layout<CacheQuery> LAYOUT =
      Variants.of(CacheQuery.class)
          .add(1, Get.class, f -> new Get(f.field(Get::id, ID)))
          .add(2, Exist.class, f -> new Exist(f.field(Exist::id, ID)))
          .add(3, TimeLeft.class, f -> new TimeLeft(f.field(TimeLeft::key, NAME)))
          .add(4, Stats.class, f -> new Stats())
          .exhaustive()
          .inFormat(1);

  private CacheQueryCodec() {}

  /** Throws {@link IllegalArgumentException} when the query breaks {@link CacheLimits}. */
  public static Bytes encode(CacheQuery query) {
    return LAYOUT.encode(query);
  }

  /** Throws {@link MalformedBytesException}, and nothing else, when the bytes are not a query. */
  public static CacheQuery decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }
}
