package io.raftwood.bench.torture.cluster;

import java.util.List;

/** The command line that starts Raftwood, which is all that this module knows of the others. */
@FunctionalInterface
public interface ProgramCommand {
  /**
   * The command line of the program.
   *
   * @param jvmFlags flags of its JVM beside the usual ones
   * @param arguments of the program, such as {@code server --config FILE}
   */
  List<String> arguments(List<String> jvmFlags, List<String> arguments);
}
