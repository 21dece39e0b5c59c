package io.raftwood.storage;

/** A point-in-time view, unaffected by later commits to the tablet. Must be closed. */
public interface StorageSnapshot extends StorageView, AutoCloseable {
  @Override
  void close();
}
