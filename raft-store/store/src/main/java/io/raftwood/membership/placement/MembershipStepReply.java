package io.raftwood.membership.placement;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.concurrent.Futures;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The reply to {@link MembershipStepRequest}.
 *
 * @param done whether the step was executed
 * @param detail why not; empty when it was
 */
public record MembershipStepReply(boolean done, String detail) {
  private static final Layout<MembershipStepReply> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new MembershipStepReply(
                  f.oneOf(MembershipStepReply::done, List.of(false, true)),
                  f.text(MembershipStepReply::detail)));

  /** The reply once {@code step} has ended, either way. */
  public static CompletableFuture<MembershipStepReply> to(CompletableFuture<Void> step) {
    return step.thenApply(done -> new MembershipStepReply(true, ""))
        .exceptionally(MembershipStepReply::failed);
  }

  private static MembershipStepReply failed(Throwable thrown) {
    Throwable cause = Futures.cause(thrown);
    return new MembershipStepReply(false, String.valueOf(cause.getMessage()));
  }

  public Bytes encode() {
    return LAYOUT.encode(this);
  }

  public static MembershipStepReply decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }
}
