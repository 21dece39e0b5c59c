package io.raftwood.cli.backup;

/** A group has no view left to read. New views of all groups may do better. */
final class ViewsLostException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ViewsLostException(String why) {
    super(why);
  }
}
