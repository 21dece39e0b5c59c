package io.raftwood.admin;

import io.raftwood.raft.DiskSpace;

/**
 * The statistics that a node reports about its process and disk.
 *
 * @param version of the program; empty if unknown
 * @param diskFreeBytes what the file system of the data directory has free for this process
 * @param diskTotalBytes the size of that file system; 0 if unknown
 * @param space the node's classification of its free space
 */
public record NodeStats(String version, long diskFreeBytes, long diskTotalBytes, DiskSpace space) {
  /** Nothing is known. */
  public static final NodeStats UNKNOWN = new NodeStats("", 0, 0, DiskSpace.AMPLE);
}
