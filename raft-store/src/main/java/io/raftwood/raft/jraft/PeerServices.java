package io.raftwood.raft.jraft;

import io.raftwood.bytes.Bytes;
import io.raftwood.peer.LargeResponseBudget;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The services that answer this node's peers, by message kind. Thread-safe. */
public final class PeerServices {
  private final Map<Integer, PeerService> byTag = new ConcurrentHashMap<>();

  public void register(PeerMessageKind kind, PeerService service) {
    byTag.put(kind.tag(), service);
  }

  /** See {@link PeerService#isQuick}. */
  boolean isQuick(int tag, Bytes head) {
    PeerService service = byTag.get(tag);
    return service != null && service.isQuick(head);
  }

  /** Answers this node itself. Never fails: a failure becomes a {@code failed} response. */
  CompletableFuture<PeerFrame.Response> serve(int tag, Bytes request) {
    return serve(Optional.empty(), new LargeResponseBudget(), tag, request);
  }

  /**
   * The same for another node.
   *
   * @param sender who has proved to ask, if anybody
   * @param unsent has room for the answer, if that is long and not {@code failed}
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
    return reply.handle(
        (bytes, failure) ->
            failure == null
                ? new PeerFrame.Response(false, bytes.unsafeArray())
                : failed(describe(failure)));
  }

  private static PeerFrame.Response failed(String why) {
    return new PeerFrame.Response(true, Bytes.utf8(why).unsafeArray());
  }

  private static String describe(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof java.util.concurrent.CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause.getClass().getSimpleName() + ": " + cause.getMessage();
  }
}
