package io.raftwood.bench.torture;

import io.raftwood.bench.torture.fault.FaultKind;
import io.raftwood.bench.torture.fault.LastingFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

  @Option(
      names = "--lasting",
      description =
          "hold each fault that leaves a sound majority for 30 s, and check service meanwhile")
  boolean lasting;

  @Option(
      names = "--target",
      paramLabel = "WHOM",
      description = "with --lasting: only the faults at 'leader', at 'follower', or at 'all' nodes")
  Optional<String> target = Optional.empty();

  /** The lasting forms of {@code kinds}; none without {@code --lasting}. */
  List<LastingFault> lasting(List<FaultKind> kinds) {
    if (!lasting) {
      if (target.isPresent()) {
        throw new IllegalArgumentException("--target needs --lasting");
      }
      return List.of();
    }
    List<LastingFault> all = new ArrayList<>();
    for (FaultKind kind : kinds) {
      boolean any =
          all.addAll(
              LastingFault.of(kind).stream()
                  .filter(fault -> target.map(fault.target().token()::equals).orElse(true))
                  .toList());
      if (!any && !names.isEmpty()) {
        String at = target.map(whom -> " at '" + whom + "'").orElse("");
        throw new IllegalArgumentException("'" + kind.token() + "' has no lasting form" + at);
      }
    }
    if (all.isEmpty()) {
      throw new IllegalArgumentException("--fault and --target leave no lasting fault");
    }
    return all;
  }
}
