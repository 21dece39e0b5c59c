package io.raftwood.raft.jraft;

import io.raftwood.bytes.Bytes;

/**
 * Raftwood's own messages on the Raft port: bytes, written and read by {@link PeerFrameSerializer},
 * never by an object serializer. The two types exist because Bolt chooses processors and
 * serializers by class name. It sends that name, so the types can never be moved: nodes of other
 * builds would not know them.
 */
final class PeerFrame {
  private PeerFrame() {}

  /**
   * A request. Bolt retains it until the reply is sent or received, so it drops its content
   * earlier: many large commands may wait at a time.
   */
  static final class Request {
    private final int kind;
    private Bytes content;

    /** A request of {@code kind}, a {@link io.raftwood.peer.PeerMessageKind} tag. */
    Request(int kind, Bytes content) {
      this.kind = kind;
      this.content = content;
    }

    int kind() {
      return kind;
    }

    /** The message; to be called once. */
    Bytes takeContent() {
      Bytes taken = content;
      content = Bytes.EMPTY;
      return taken;
    }
  }

  /**
   * A reply.
   *
   * @param failed whether {@code content} is an error text
   */
  record Response(boolean failed, byte[] content) {}
}
