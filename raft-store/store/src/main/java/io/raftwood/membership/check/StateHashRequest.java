package io.raftwood.membership.check;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;

/**
 * Asks a node for the hash that its replica took at a barrier.
 *
 * @param group the group's name
 * @param barrier the barrier's id
 * @param index the barrier's log index
 */
public record StateHashRequest(String group, long barrier, long index) {
  private static final Layout<StateHashRequest> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new StateHashRequest(
                  f.text(StateHashRequest::group),
                  f.u64(StateHashRequest::barrier),
                  f.counter(StateHashRequest::index)));

  public Bytes encode() {
    return LAYOUT.encode(this);
  }

  public static StateHashRequest decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }
}
