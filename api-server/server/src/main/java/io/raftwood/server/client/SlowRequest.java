package io.raftwood.server.client;

import io.raftwood.top.Requester;
import java.time.Instant;

/**
 * An entry of the slow log.
 *
 * @param id by which the response and the log name it
 * @param began when its headers were complete
 * @param operation its name in metrics
 * @param target path and query as they came, cut off after {@value #TARGET_LENGTH_MAX} characters
 * @param client address of the other end of the connection
 * @param from its user and database
 * @param outcome the outcome's token
 * @param replyMillis from {@code began} until the response was known
 * @param totalMillis from {@code began} until the client had read the response
 */
public record SlowRequest(
    String id,
    Instant began,
    String operation,
    String target,
    String client,
    Requester from,
    String outcome,
    long replyMillis,
    long totalMillis) {
  /** Most characters of a target that are kept. */
  public static final int TARGET_LENGTH_MAX = 200;

  /** Cuts off the target. */
  public SlowRequest {
    if (target.length() > TARGET_LENGTH_MAX) {
      target = target.substring(0, TARGET_LENGTH_MAX);
    }
  }
}
