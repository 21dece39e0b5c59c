package io.raftwood.cli.backup;

/** Thrown when a group has no view left to read. Reopening all groups' views may succeed. */
final class ViewsLostException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ViewsLostException(String why) {
    super(why);
  }
}
