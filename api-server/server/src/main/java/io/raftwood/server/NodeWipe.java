package io.raftwood.server;

import io.raftwood.membership.join.DataDirectory;
import io.raftwood.membership.join.DataDirectoryException;
import io.raftwood.server.config.KeptSettings;
import io.raftwood.server.config.ServerConfig;

/** The wipe of a stopped node's data directory. */
public final class NodeWipe {
  private NodeWipe() {}

  /**
   * Empties the data directory that {@code config} names, but for its kept settings: the node gets
   * the same data again, which needs the same protection. Blocks.
   *
   * @throws NotWipedException when it is in use, is not a node's, or cannot be emptied
   */
  public static void run(ServerConfig config) throws NotWipedException {
    try {
      DataDirectory.wipe(config.node().dataDir(), ServerNode.STATE_ENTRIES, KeptSettings.FILE);
    } catch (DataDirectoryException e) {
      throw new NotWipedException(e.getMessage(), e);
    }
  }

  /** The directory could not be emptied. */
  public static final class NotWipedException extends Exception {
    private static final long serialVersionUID = 1L;

    NotWipedException(String message, Throwable cause) {
      super(message, cause);
    }
  }
}
