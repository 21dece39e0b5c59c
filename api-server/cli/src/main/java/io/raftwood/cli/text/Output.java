package io.raftwood.cli.text;

/** How a result is printed. */
public enum Output {
  /** For people: titled columns, with unprintable bytes escaped. */
  table,
  /** For programs: an object for each record, each on a line. */
  json,
  /** For pipes and files: the exact bytes. */
  raw
}
