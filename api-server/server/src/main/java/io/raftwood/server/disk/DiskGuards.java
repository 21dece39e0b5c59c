package io.raftwood.server.disk;

/** What watches a node's disk: for its free space, and for a stall. */
public record DiskGuards(DiskGuard space, DiskProbe probe, StallGuard stalls)
    implements AutoCloseable {
  public void start() {
    space.start();
    probe.start();
    stalls.start();
  }

  @Override
  public void close() {
    space.close();
    probe.close();
    stalls.close();
  }
}
