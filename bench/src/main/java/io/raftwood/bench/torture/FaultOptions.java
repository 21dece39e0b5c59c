package io.raftwood.bench.torture;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The command-line options that choose the faults. */
final class FaultOptions {
  @Option(
      names = "--fault",
      split = ",",
      paramLabel = "NAME",
      description = "faults to inject, see docs/internals/torture.md; or 'none' (default: all)")
  List<String> names = new ArrayList<>();

  @Option(
      names = "--every-fault",
      description = "go on after --duration until every fault has struck; undecided if one cannot")
  boolean every;
}
