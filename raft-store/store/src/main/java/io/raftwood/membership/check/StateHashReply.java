package io.raftwood.membership.check;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;

/**
 * The reply to {@link StateHashRequest}.
 *
 * @param state how far the replica is
 * @param hash hexadecimal; empty unless hashed
 * @param count the number of rows if hashed; if pending, the bytes hashed so far (0 from builds
 *     that do not count them)
 */
public record StateHashReply(State state, String hash, long count) {
  private static final Layout<StateHashReply> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new StateHashReply(
                  State.of(f.u8(reply -> reply.state.tag)),
                  f.text(StateHashReply::hash),
                  f.counter(StateHashReply::count)));

  /** How far a replica is with a barrier. */
  public enum State {
    /** Has not applied the barrier yet, or hashes still: ask again. */
    PENDING(1),
    /** Has hashed. */
    HASHED(2),
    /** Went past the barrier without it, or has forgotten it: try another barrier. */
    SKIPPED(3),
    /** The node runs no replica of the group. */
    NOT_HOSTED(4);

    private final int tag;

    State(int tag) {
      this.tag = tag;
    }

    private static State of(int tag) {
      for (State state : values()) {
        if (state.tag == tag) {
          return state;
        }
      }
      throw new MalformedBytesException("no hash state has tag " + tag);
    }
  }

  static StateHashReply without(State state) {
    return new StateHashReply(state, "", 0);
  }

  public Bytes encode() {
    return LAYOUT.encode(this);
  }

  public static StateHashReply decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }
}
