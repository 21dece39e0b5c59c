package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequestProcessor;
import com.google.protobuf.Message;
import io.raftwood.raft.PeerChanges.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** The processor of one type of {@code CliService} change request, see {@link CliRpc}. */
final class CliChangeProcessor<T extends Message> extends RpcRequestProcessor<T> {
  private final Class<T> type;
  private final Function<T, CompletableFuture<Outcome>> change;
  private final Function<Outcome.Done, Message> reply;

  /**
   * Handles requests of {@code type}.
   *
   * @param failing the prototype from which JRaft builds error replies
   * @param change begins the change; IllegalArgumentException for a request that names no peer
   * @param reply to a change that is done
   */
  CliChangeProcessor(
      Class<T> type,
      Executor executor,
      Message failing,
      Function<T, CompletableFuture<Outcome>> change,
      Function<Outcome.Done, Message> reply) {
    super(executor, failing);
    this.type = type;
    this.change = change;
    this.reply = reply;
  }

  /** Refuses all requests of {@code type} because of {@code reason}. */
  static <T extends Message> CliChangeProcessor<T> refusing(
      Class<T> type, Executor executor, Message failing, String reason) {
    return new CliChangeProcessor<>(
        type,
        executor,
        failing,
        request -> CompletableFuture.completedFuture(new Outcome.Refused(reason)),
        done -> failing);
  }

  @Override
  public Message processRequest(T request, RpcRequestClosure done) {
    CompletableFuture<Outcome> outcome;
    try {
      outcome = change.apply(request);
    } catch (IllegalArgumentException e) {
      done.run(new Status(RaftError.EINVAL, "%s", e.getMessage()));
      return null;
    }
    outcome.thenAccept(is -> reply(is, done));
    return null;
  }

  private void reply(Outcome outcome, RpcRequestClosure done) {
    if (outcome instanceof Outcome.Done executed) {
      done.sendResponse(reply.apply(executed));
    } else if (outcome instanceof Outcome.InProgress inFlight) {
      done.run(new Status(RaftError.ETIMEDOUT, "%s", inFlight.reason()));
    } else if (outcome instanceof Outcome.Refused refused) {
      done.run(new Status(RaftError.EPERM, "%s", refused.reason()));
    }
  }

  @Override
  public String interest() {
    return type.getName();
  }
}
