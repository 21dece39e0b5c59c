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
    private final Bytes header;
    private Bytes content;

    /**
     * A request of {@code kind}, the tag on the wire.
     *
     * @param header travels in Bolt's header
     */
    Request(int kind, Bytes header, Bytes content) {
      this.kind = kind;
      this.header = header;
      this.content = content;
    }

    int kind() {
      return kind;
    }

    Bytes header() {
      return header;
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
   * @param content the message if it is done, else an error text
   */
  record Response(Status status, byte[] content) {
    boolean failed() {
      return status != Status.DONE;
    }
  }

  /** How a request ended. */
  enum Status {
    DONE,
    FAILED,
    /** The receiver is not the node that was meant, and no service has seen the request. */
    MISADDRESSED
  }
}
