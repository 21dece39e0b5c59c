package io.raftwood.cache;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;

/** Field layouts shared by the cache's commands and queries. */
final class CacheFields {
  static final Layout<Bytes> NAME = Layout.sized(1, CacheLimits.NAME_BYTES_MAX);

  static final Layout<CacheId> ID =
      f ->
          new CacheId(
              f.sized(CacheId::table, 0, CacheLimits.NAME_BYTES_MAX), f.field(CacheId::key, NAME));

  private CacheFields() {}
}
