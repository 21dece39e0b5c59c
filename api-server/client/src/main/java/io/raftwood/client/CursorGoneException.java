package io.raftwood.client;

/**
 * No node has the changes after a watch's cursor any more. Discard what was derived from them, and
 * watch again {@linkplain Watch#fromStart from the start}.
 */
public final class CursorGoneException extends RefusedException {
  private static final long serialVersionUID = 1L;

  CursorGoneException(String error) {
    super(
        error,
        "the changes after the cursor are no longer kept ("
            + error
            + "); watch again from the start");
  }
}
