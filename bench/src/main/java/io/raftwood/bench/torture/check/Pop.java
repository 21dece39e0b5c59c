package io.raftwood.bench.torture.check;

import java.util.Optional;

/**
 * A blocking pop that did not simply time out. Times are nanoseconds.
 *
 * @param element empty if the call was interrupted: it may have taken one, which has to go back
 * @param nodeUpUntil when the last call was sent that got a reply on its connection; {@link
 *     Long#MAX_VALUE} if the connection never broke, so that its node has not restarted
 */
public record Pop(
    String key, Optional<String> element, long invokedAt, long returnedAt, long nodeUpUntil) {

  /** A copy for a connection that broke after {@code time}. */
  public Pop upUntil(long time) {
    return new Pop(key, element, invokedAt, returnedAt, time);
  }
}
