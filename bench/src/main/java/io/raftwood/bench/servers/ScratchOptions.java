package io.raftwood.bench.servers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of commands that start servers, measure them and print figures. */
public class ScratchOptions {
  @Option(
      names = "--directory",
      description =
          "directory on the disk to measure; emptied afterwards (default: the temp" + " directory)")
  private Optional<Path> parent;

  @Option(
      names = {"-o", "--output"},
      defaultValue = "table",
      description = "table or json")
  private Format format;

  /** How the report is printed. */
  enum Format {
    /** For people. */
    table,
    /** For programs: an object on each line. */
    json
  }

  /** A new directory where the servers keep their data. */
  public ScratchDirectory scratch() throws IOException {
    return ScratchDirectory.in(parent);
  }

  public boolean json() {
    return format == Format.json;
  }
}
