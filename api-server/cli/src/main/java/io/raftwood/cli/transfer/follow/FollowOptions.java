package io.raftwood.cli.transfer.follow;

import io.raftwood.cli.command.CommandFailedException;
import picocli.CommandLine.Option;

/** The options of {@code import --follow}. */
public final class FollowOptions {
  @Option(
      names = "--follow",
      description =
          "Copy from Redis into empty databases as a replica does, and apply its changes"
              + " until --finish, SIGINT or SIGTERM.")
  public boolean enabled;

  @Option(
      names = "--finish",
      description = "With --follow: apply all that Redis has now, and end following.")
  boolean finish;

  @Option(
      names = "--force",
      description = "With --finish: do not ask Redis, and end with what can be applied.")
  boolean force;

  @Option(
      names = "--start-over",
      description = "With --follow: delete the followed keys from the cluster, and copy again.")
  boolean startOver;

  @Option(
      names = "--cross-group-writes",
      description = "With --follow: divide a transaction or MSET among data groups.")
  boolean crossGroupWrites;

  /** Refuses contradictions; {@code possible} says whether the other options allow following. */
  public void requireFit(boolean possible) {
    require(!enabled || possible, "--follow is for redis://, without --verify or --overwrite");
    require(
        enabled || !(finish || startOver || crossGroupWrites),
        "--finish, --start-over and --cross-group-writes need --follow");
    require(finish || !force, "--force needs --finish");
    require(!finish || !startOver, "give either --finish or --start-over");
  }

  private static void require(boolean fit, String otherwise) {
    if (!fit) {
      throw CommandFailedException.usage(otherwise);
    }
  }
}
