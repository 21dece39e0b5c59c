package io.raftwood.cli.admin;

import picocli.CommandLine.Option;

/** {@code --end-history} of commands that can split a group, or move all its replicas. */
final class EndHistoryOption {
  @Option(
      names = "--end-history",
      description = "Proceed even if 'backup save --at' then cannot go back before this change.")
  private boolean given;

  /** {@code path}, with the option's parameter if it is given. */
  String addTo(String path) {
    return given ? path + (path.contains("?") ? "&" : "?") + "end-history=true" : path;
  }

  boolean isGiven() {
    return given;
  }
}
