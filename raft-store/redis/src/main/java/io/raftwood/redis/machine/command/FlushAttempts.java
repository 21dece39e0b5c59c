package io.raftwood.redis.machine.command;

import io.raftwood.raft.FlushReport;
import java.util.List;
import java.util.Optional;

/** The flushes that one command or script has tried. For one thread. */
public final class FlushAttempts {
  private int begun;
  private int flushed;
  private int refused;
  private long index;

  /** A flush of {@code databases} begins. It counts as refused unless it is {@link #done}. */
  public void begin(List<Integer> databases) {
    refused |= begun;
    begun = databases.stream().mapToInt(database -> 1 << database).sum();
  }

  /** The last flush has succeeded, in the log entry {@code entryIndex}. */
  public void done(long entryIndex) {
    flushed |= begun;
    begun = 0;
    index = entryIndex;
  }

  void undo() {
    refused |= flushed;
    flushed = 0;
    index = 0;
  }

  /** Empty if no flush was tried. */
  public Optional<FlushReport> report() {
    return (begun | flushed | refused) == 0
        ? Optional.empty()
        : Optional.of(new FlushReport(flushed, refused | begun, index));
  }
}
