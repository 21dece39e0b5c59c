package io.raftwood.cli.command;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What an import, export, save or restore was asked for, but has left out, missed, or taken from
 * another moment. A gap does not stop the work; it decides the exit code at the end. Existing keys
 * that are kept, versions, node IDs, users and hustdb's cache are not gaps. Thread-safe.
 */
public final class Gaps {
  private final Set<String> names = new LinkedHashSet<>();

  /** Notes a gap, once. {@code what} names it to people, with the reason or the remedy. */
  public synchronized void add(String what) {
    names.add(what);
  }

  public synchronized void addAll(Collection<String> more) {
    names.addAll(more);
  }

  /** All so far, for a checkpoint: the run that finishes answers for the earlier ones too. */
  public synchronized List<String> list() {
    return List.copyOf(names);
  }

  /**
   * Returns only if the command may exit with 0.
   *
   * @param heading what the gaps are, such as "not imported"
   * @throws CommandFailedException that names each gap
   */
  public synchronized void requireNone(String heading) {
    if (!names.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.FAILED, heading + ":\n  " + String.join("\n  ", names));
    }
  }
}
