package io.raftwood.raft.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;

/**
 * A state machine that keeps a bounded amount of data in the meta group, beside the cluster map.
 *
 * @param <C> its decoded command
 */
public abstract class MetaMachine<C> implements Machine {
  private final Family family;

  private final Layout<C> commands;

  protected MetaMachine(Family family, Layout<C> commands) {
    this.family = family;

    this.commands = commands;
  }

  /** Like {@link #apply}. */
  protected abstract Bytes applyDecoded(ApplyContext context, C command);

  @Override
  public final Bytes apply(ApplyContext context, Bytes command) {
    C decoded;
    try {
      decoded = commands.decode(command);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("a command of family " + family + ": " + e.getMessage(), e);
    }
    return applyDecoded(context, decoded);
  }

  @Override
  public final int family() {
    return family.id();
  }

  /** Operators need these commands most while disks are full: to grow, to limit, to back up. */
  @Override
  public final boolean adds(Bytes command) {
    return false;
  }

  @Override
  public final boolean isMetered() {
    return false;
  }

  /** A replica of the meta group cannot be taken out of service. */
  @Override
  public final boolean failsFatally() {
    return true;
  }
}
