package io.raftwood.admin;

import java.util.List;

/**
 * The lagging voters of the cache, based on the nodes' reports, which arrive twice a second.
 * Thread-safe; served from memory without blocking.
 */
@FunctionalInterface
public interface LaggingVoters {
  /**
   * The HTTP addresses of the nodes that should vote in the cache's group and have not been heard
   * of lately, do not vote, or are far behind; in preference order, empty when all is well.
   */
  List<String> ofCache();
}
