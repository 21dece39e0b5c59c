package io.raftwood.membership.level;

import static io.raftwood.cluster.ClusterFields.ID;
import static io.raftwood.cluster.ClusterFields.NAME;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;

/**
 * What a node says of the feature levels that it reads.
 *
 * @param node its name
 * @param incarnation its incarnation: what it has noted is on that disk
 * @param newest the highest level that its build reads
 * @param noted the highest level that it has noted
 * @param secondsKnown how long its builds have read {@code newest} without a break
 */
record LevelAnswer(String node, String incarnation, int newest, int noted, long secondsKnown) {
  private static final Layout<LevelAnswer> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new LevelAnswer(
                  f.field(LevelAnswer::node, NAME),
                  f.field(LevelAnswer::incarnation, ID),
                  f.u16(LevelAnswer::newest),
                  f.u16(LevelAnswer::noted),
                  f.counter(LevelAnswer::secondsKnown)));

  Bytes encode() {
    return LAYOUT.encode(this);
  }

  static LevelAnswer decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }
}
