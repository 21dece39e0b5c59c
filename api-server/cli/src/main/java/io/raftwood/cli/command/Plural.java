package io.raftwood.cli.command;

/** Counts in messages: "1 record", "2 records". */
public final class Plural {
  private Plural() {}

  /** The count and a noun whose plural ends in s. */
  public static String of(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
