package io.raftwood.raft;

/**
 * Bounds of a group's proposal queue.
 *
 * @param entriesInFlightMax log entries proposed and not yet applied, 1..16. Unless their time is
 *     mostly distance, more than 2 make the entries smaller and the node slower, and are not used
 * @param fullEntryCommands so many commands fill an entry, which then need not wait for the one in
 *     flight; 1 = none waits. Every entry costs the same log sync, messages and wake-ups on all
 *     replicas, however little it carries
 * @param commandsMax commands waiting or in flight in one group; beyond it proposals are refused
 */
public record ProposalSettings(int entriesInFlightMax, int fullEntryCommands, int commandsMax) {
  /** The highest {@link #entriesInFlightMax}. */
  public static final int ENTRIES_IN_FLIGHT_MAX = 16;

  /** Most commands in one entry. */
  public static final int COMMANDS_PER_ENTRY_MAX = 512;

  /** An entry is not filled beyond this many payload bytes; a larger command goes alone. */
  public static final int ENTRY_BYTES = 256 * 1024;

  /**
   * A node's, unless it is configured otherwise. With 256 connections a put costs 61 us if they
   * share one entry, and 81 us if they form two batches, which then fragment further.
   */
  public static final ProposalSettings DEFAULT =
      new ProposalSettings(ENTRIES_IN_FLIGHT_MAX, 256, 16_384);

  public ProposalSettings {
    if (entriesInFlightMax < 1 || entriesInFlightMax > ENTRIES_IN_FLIGHT_MAX) {
      throw new IllegalArgumentException(
          "entries in flight must be within 1..%d, not %d"
              .formatted(ENTRIES_IN_FLIGHT_MAX, entriesInFlightMax));
    }
    if (fullEntryCommands < 1 || fullEntryCommands > COMMANDS_PER_ENTRY_MAX) {
      throw new IllegalArgumentException(
          "a full entry has 1.." + COMMANDS_PER_ENTRY_MAX + " commands, not " + fullEntryCommands);
    }
    if (commandsMax < 1) {
      throw new IllegalArgumentException("commandsMax must be at least 1, not " + commandsMax);
    }
  }
}
