package io.raftwood.kv.redis;

import io.raftwood.bytes.Bytes;

/** The strings of database 0 in which {@code import --follow} keeps its position. */
public final class FollowCheckpoints {
  /** What their names begin with. */
  public static final Bytes PREFIX = Bytes.utf8("raftwood-follow:");

  private FollowCheckpoints() {}
}
