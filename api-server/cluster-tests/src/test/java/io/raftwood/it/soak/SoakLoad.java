package io.raftwood.it.soak;

import java.io.Closeable;
import java.io.IOException;

/** An application of the soak test, with a model of what the cluster has acknowledged to it. */
interface SoakLoad extends Closeable {
  /**
   * Does a little work, and compares the replies with the model. Fails as a {@link
   * SoakJournal.Step}.
   */
  void step() throws IOException;

  /** Compares the final state with the model, and says what it has found. May be retried. */
  String verify() throws IOException;
}
