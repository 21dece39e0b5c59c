package io.raftwood.bench.torture;

import picocli.CommandLine.Option;

/** The command-line options for disks and power cuts. */
final class DiskOptions {
  @Option(
      names = "--power-cuts",
      paramLabel = "N",
      description = "instead of other faults, cut the power of all nodes N times")
  int cuts;

  @Option(
      names = "--writes",
      paramLabel = "W",
      defaultValue = "100000",
      description = "minimum of completed writes before the last power cut (default: 100000)")
  int writes;

  @Option(
      names = "--disks",
      paramLabel = "WHICH",
      defaultValue = "auto",
      description = "auto, loop or directories (default: auto, loop mounts if a fault needs them)")
  String disks;

  @Option(
      names = "--cold-reads",
      description = "tiny caches and slow reads of the disk; undecided unless most reads miss")
  boolean coldReads;
}
