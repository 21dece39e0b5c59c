package io.raftwood.raft.jraft;

import io.raftwood.bytes.Bytes;
import io.raftwood.peer.LargeResponseBudget;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The services that serve this node's peers, by message kind. Thread-safe. */
public final class PeerServices {
  private final Map<Integer, PeerService> byTag = new ConcurrentHashMap<>();

  public void register(PeerMessageKind kind, PeerService service) {
    byTag.put(kind.tag(), service);
  }

  boolean isQuick(int tag, Bytes head) {
    PeerService service = byTag.get(tag);
    return service != null && service.isQuick(head);
  }

  /** Serves this node's own request. Never fails: errors become a {@code failed} response. */
  CompletableFuture<PeerFrame.Response> serve(int tag, Bytes request) {
    return serve(Optional.empty(), new LargeResponseBudget(), tag, request);
  }

  /**
   * Serves a request from another node.
   *
   * @param sender the authenticated peer, if any
   * @param unsent is charged for the reply, if that is large and not {@code failed}
   */
  CompletableFuture<PeerFrame.Response> serve(
      Optional<String> sender, LargeResponseBudget unsent, int tag, Bytes request) {
    PeerService service = byTag.get(tag);
    if (service == null) {
      return CompletableFuture.completedFuture(
          failed("message kind " + tag + " is not served yet"));
    }
    CompletableFuture<Bytes> reply;
    try {
      reply = service.serve(sender, unsent, request);
    } catch (RuntimeException e) {
      reply = CompletableFuture.failedFuture(e);
    }
    return reply.handle((bytes, failure) ->
        failure == null
            ? new PeerFrame.Response(PeerFrame.Status.DONE, bytes.unsafeArray())
            : failed(describe(failure)));
  }

  private static PeerFrame.Response failed(String why) {
    return new PeerFrame.Response(PeerFrame.Status.FAILED, Bytes.utf8(why).unsafeArray());
  }

  private static String describe(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof java.util.concurrent.CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause.getClass().getSimpleName() + ": " + cause.getMessage();
  }
}
