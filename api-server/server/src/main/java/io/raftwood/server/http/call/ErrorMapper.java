package io.raftwood.server.http.call;

import io.raftwood.server.client.Failure;

/** Turns an exception into the HTTP response for its {@link Failure}. */
public final class ErrorMapper {
  private ErrorMapper() {}

  /** For an operation of a batch, which has no request ID. */
  public static Reply reply(Throwable thrown) {
    return reply(Failure.of(thrown));
  }

  /** An unexpected exception is logged under {@code request}. */
  public static Reply reply(Throwable thrown, RequestId request) {
    return reply(Failure.of(thrown, request::text));
  }

  private static Reply reply(Failure failure) {
    return Reply.of(failure.outcome(), failure.detail());
  }
}
