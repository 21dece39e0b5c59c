package io.raftwood.membership.level;

import static io.raftwood.cluster.ClusterFields.ID;
import static io.raftwood.cluster.ClusterFields.NAME;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;

/**
 * A node's reply about the feature levels that it supports.
 *
 * @param node its name
 * @param incarnation its incarnation: what it has noted is on that disk
 * @param newest the highest level that its build reads
 * @param noted the highest level that it has noted
 * @param secondsKnown how long its builds have read {@code newest} without a break
 */
record LevelResponse(String node, String incarnation, int newest, int noted, long secondsKnown) {
  private static final Layout<LevelResponse> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new LevelResponse(
                  f.field(LevelResponse::node, NAME),
                  f.field(LevelResponse::incarnation, ID),
                  f.u16(LevelResponse::newest),
                  f.u16(LevelResponse::noted),
                  f.counter(LevelResponse::secondsKnown)));

  Bytes encode() {
    return LAYOUT.encode(this);
  }

  static LevelResponse decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }
}
