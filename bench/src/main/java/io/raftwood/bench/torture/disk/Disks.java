package io.raftwood.bench.torture.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The disks of one cluster's nodes, which are numbered from 0. Thread-safe. */
public interface Disks extends AutoCloseable {
  /** A description for reports. */
  String description();

  /** Why disk faults cannot be injected; empty if they can. */
  Optional<String> limitation();

  /** The directory for a node's files, which exists while the disk is intact. */
  Path directory(int node);

  /**
   * Cuts the power of these disks: unsynced data is lost, and every later request fails. A sync in
   * flight may still succeed although its data is lost.
   *
   * @param frozen processes that get SIGSTOP just before, so that they cannot report such a sync
   * @throws IOException if the machine refuses, or there is a limitation
   */
  void cut(List<Integer> nodes, List<Long> frozen) throws IOException;

  /**
   * Restores these disks after a power cut. No process may use them.
   *
   * @throws IOException if the machine refuses, or there is a limitation
   */
  void restore(List<Integer> nodes) throws IOException;

  /**
   * Takes all free blocks of a disk.
   *
   * @throws IOException if the machine refuses, or there is a limitation
   */
  void fill(int node) throws IOException;

  /**
   * Undoes {@link #fill}.
   *
   * @throws IOException if the machine refuses
   */
  void free(int node) throws IOException;

  /** Removes the disks, but not the files of ordinary ones; may be called more than once. */
  @Override
  void close();
}
