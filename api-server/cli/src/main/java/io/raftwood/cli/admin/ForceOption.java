package io.raftwood.cli.admin;

import picocli.CommandLine.Option;

/** {@code --force} of commands that change the placement. */
final class ForceOption {
  @Option(
      names = "--force",
      description =
          "Proceed even if another change of the same groups is in progress, or a group"
              + " would shrink or no longer outlast a zone.")
  private boolean force;

  /** The query string suffix; empty without the option. */
  String parameter() {
    return force ? "&force=true" : "";
  }
}
