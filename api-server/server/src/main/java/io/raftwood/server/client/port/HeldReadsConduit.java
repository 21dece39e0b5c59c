package io.raftwood.server.client.port;

import org.xnio.conduits.AbstractStreamSourceConduit;
import org.xnio.conduits.ConduitStreamSourceChannel;
import org.xnio.conduits.ReadReadyHandler;
import org.xnio.conduits.StreamSourceConduit;

/**
 * Delivers the wake-ups for bytes that are buffered above the TLS layer. That layer treats a
 * hundred consecutive wake-ups as a fault and closes the connection, and a client that pipelines a
 * hundred requests causes that many. Confined to the connection's I/O thread.
 */
final class HeldReadsConduit extends AbstractStreamSourceConduit<StreamSourceConduit> {
  private final ReadReadyHandler reader;
  private boolean resumed;
  private boolean woken;

  /** Reads from {@code next} for the reader of {@code channel}. */
  HeldReadsConduit(StreamSourceConduit next, ConduitStreamSourceChannel channel) {
    super(next);
    this.reader = new ReadReadyHandler.ChannelListenerHandler<>(channel);
  }

  @Override
  public void suspendReads() {
    resumed = false;
    next.suspendReads();
  }

  @Override
  public void resumeReads() {
    resumed = true;
    if (!woken) {
      next.resumeReads();
    }
  }

  @Override
  public void wakeupReads() {
    resumed = true;
    if (!woken) {
      woken = true;
      getReadThread().execute(this::deliver);
    }
  }

  @Override
  public boolean isReadResumed() {
    return resumed;
  }

  private void deliver() {
    woken = false;
    if (resumed) {
      reader.readReady();
    }
    if (resumed && !woken) {
      next.resumeReads();
    }
  }
}
