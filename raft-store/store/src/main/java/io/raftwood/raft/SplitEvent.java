package io.raftwood.raft;

import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of a split, in their order, as the nodes that take them log them. */
public enum SplitEvent {
  BEGUN,
  PREPARED,
  CLONING,
  SEEDED,
  NARROWED,
  INSTALLED,
  STARTED,
  ELECTED,
  DONE;

  private static final Logger LOG = LoggerFactory.getLogger(SplitEvent.class);
  private static final long LINGER_MILLIS = 300;

  /** Logs that this node has taken the step. */
  public void log(String parent, String child) {
    LOG.info("split of {} into {}: {}", parent, child, name().toLowerCase(Locale.ROOT));
    if (TestFault.SLOW_SPLITS.active()) {
      try {
        Thread.sleep(LINGER_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
