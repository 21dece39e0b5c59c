package io.raftwood.server.client.settings;

import io.raftwood.tree.model.Fanout;
import java.util.Optional;

/**
 * The settings for creating trees, which this node's tree commands carry.
 *
 * @param autocreate whether insert, load, and setcas without an old value, create an unknown tree
 * @param fanout of new trees; valid
 */
public record TreeSettings(boolean autocreate, Fanout fanout) {

  public TreeSettings {
    if (!fanout.isValid()) {
      throw new IllegalArgumentException("fanout is out of bounds: " + fanout);
    }
  }

  /** What to create an unknown tree with; empty = do not. */
  public Optional<Fanout> creation() {
    return autocreate ? Optional.of(fanout) : Optional.empty();
  }
}
