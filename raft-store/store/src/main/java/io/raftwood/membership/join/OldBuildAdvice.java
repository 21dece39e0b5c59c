package io.raftwood.membership.join;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.peer.PeerService;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Serves {@code HELLO} so that a node ends with advice if it wants to join and its build is too old
 * to know feature levels. Such a build would wait for ever to be registered. The only text of a
 * reply that it prints is an unexpected node name, so that carries the advice.
 */
public final class OldBuildAdvice implements PeerService {
  private static final String NAME =
      "this-cluster-needs-a-newer-build.install-it-on-the-joining-node";

  private final PeerService hello;
  private final Predicate<String> tooOld;

  /**
   * Replies as {@code hello} does, but for newcomers that are too old.
   *
   * @param tooOld whether the build of the node with this name is known to be
   */
  public OldBuildAdvice(PeerService hello, Predicate<String> tooOld) {
    this.hello = hello;
    this.tooOld = tooOld;
  }

  /** Whether {@code reply} was meant for an older build than this one. */
  static boolean given(HelloResponse reply) {
    return reply.identity().name().equals(NAME);
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    return serve(Optional.empty(), request);
  }

  @Override
  public CompletableFuture<Bytes> serve(Optional<String> sender, Bytes request) {
    CompletableFuture<Bytes> reply = hello.serve(sender, request);
    try {
      NodeIdentity asking = HelloCodec.decodeRequest(request).identity();
      return asking.formed() || !tooOld.test(asking.name())
          ? reply
          : reply.thenApply(bytes -> HelloCodec.encode(advise(HelloCodec.decodeReply(bytes))));
    } catch (MalformedBytesException e) {
      return reply;
    }
  }

  private static HelloResponse advise(HelloResponse reply) {
    NodeIdentity self = reply.identity();
    return new HelloResponse(
        new NodeIdentity(
            NAME, self.incarnation(), self.starts(), self.phase(), self.index(), self.formation()),
        reply.serving(),
        reply.plan(),
        reply.map(),
        reply.reportedCommits());
  }
}
