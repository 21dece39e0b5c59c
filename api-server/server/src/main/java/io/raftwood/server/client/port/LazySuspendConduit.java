package io.raftwood.server.client.port;

import org.xnio.conduits.AbstractStreamSourceConduit;
import org.xnio.conduits.ReadReadyHandler;
import org.xnio.conduits.StreamSourceConduit;

/**
 * Suspends reads in the kernel only if data arrives while they are suspended. Undertow suspends
 * reads until the response is sent, and most clients send nothing meanwhile: that would cost two
 * system calls for each request that waits for other nodes. Confined to the connection's I/O
 * thread.
 */
final class LazySuspendConduit extends AbstractStreamSourceConduit<StreamSourceConduit> {
  private boolean suspended = true;

  /** Reads from {@code next}, which is suspended and from now on wakes {@code reader}. */
  LazySuspendConduit(StreamSourceConduit next, ReadReadyHandler reader) {
    super(next);
    setReadReadyHandler(reader);
  }

  @Override
  public void setReadReadyHandler(ReadReadyHandler reader) {
    next.setReadReadyHandler(new Awake(reader));
  }

  @Override
  public void suspendReads() {
    suspended = true;
  }

  @Override
  public void resumeReads() {
    suspended = false;
    next.resumeReads();
  }

  @Override
  public void wakeupReads() {
    suspended = false;
    next.wakeupReads();
  }

  @Override
  public boolean isReadResumed() {
    return !suspended && next.isReadResumed();
  }

  /** Wakes the reader unless it is suspended. */
  private final class Awake implements ReadReadyHandler {
    private final ReadReadyHandler reader;

    Awake(ReadReadyHandler reader) {
      this.reader = reader;
    }

    @Override
    public void readReady() {
      if (suspended) {
        next.suspendReads();
      } else {
        reader.readReady();
      }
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
