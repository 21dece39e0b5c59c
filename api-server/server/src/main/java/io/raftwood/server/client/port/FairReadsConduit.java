package io.raftwood.server.client.port;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.xnio.Buffers;
import org.xnio.conduits.AbstractStreamSourceConduit;
import org.xnio.conduits.ReadReadyHandler;
import org.xnio.conduits.StreamSourceConduit;

/**
 * Lets a connection read only so much before the others have had their turn. An I/O thread looks at
 * its sockets when it has no task left, and the layers above go on reading in tasks: a client whose
 * next request is always there would have the thread to itself.
 *
 * <p>When its turn is over the socket seems empty, and the reader waits for the selector as it does
 * for any empty socket. Confined to the connection's I/O thread.
 */
final class FairReadsConduit extends AbstractStreamSourceConduit<StreamSourceConduit> {
  /** Enough for the selector to cost little beside the reads of a large value. */
  private static final int READS_PER_TURN = 4;

  /** Not a number of reads: a busy thread may take many short requests in extra turns in a row. */
  private static final int EXTRA_TURN_BYTES = 16 << 10;

  private int readsLeft = READS_PER_TURN;
  private long bytesSinceSelected;

  /** Requested wake-ups, which arrive as tasks and do not begin a new turn. */
  private int wakeups;

  /** Reads from {@code socket}. */
  FairReadsConduit(StreamSourceConduit socket) {
    super(socket);
  }

  @Override
  public void setReadReadyHandler(ReadReadyHandler reader) {
    next.setReadReadyHandler(new Turns(reader));
  }

  /** Allows one more read without waiting for the selector, unless much was read since that ran. */
  void grantExtraTurn() {
    if (readsLeft == 0 && bytesSinceSelected < EXTRA_TURN_BYTES) {
      readsLeft = 1;
    }
  }

  /** Allows one more read in any case. */
  void forceTurn() {
    readsLeft = Math.max(readsLeft, 1);
  }

  @Override
  public void wakeupReads() {
    wakeups++;
    next.wakeupReads();
  }

  @Override
  public int read(ByteBuffer buffer) throws IOException {
    if (readsLeft == 0) {
      return 0;
    }
    int count = next.read(buffer);
    note(count, buffer.hasRemaining());
    return count;
  }

  @Override
  public long read(ByteBuffer[] buffers, int offset, int length) throws IOException {
    if (readsLeft == 0) {
      return 0;
    }
    long count = next.read(buffers, offset, length);
    note(count, Buffers.hasRemaining(buffers, offset, length));
    return count;
  }

  /** A read that does not fill the buffer has drained the socket: another would waste a syscall. */
  private void note(long count, boolean bufferLeft) {
    if (count > 0) {
      bytesSinceSelected += count;
      readsLeft = bufferLeft ? 0 : readsLeft - 1;
    }
  }

  /** Begins a turn whenever the selector has found something to read. */
  private final class Turns implements ReadReadyHandler {
    private final ReadReadyHandler reader;

    Turns(ReadReadyHandler reader) {
      this.reader = reader;
    }

    @Override
    public void readReady() {
      if (wakeups > 0) {
        wakeups--;
      } else {
        readsLeft = READS_PER_TURN;
        bytesSinceSelected = 0;
      }
      reader.readReady();
    }

    @Override
    public void forceTermination() {
      reader.forceTermination();
    }

    @Override
    public void terminated() {
      reader.terminated();
    }
  }
}
