package io.raftwood.server.http.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Command;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.Guard;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.top.Subject;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeEntry;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * {@code dt/load}: many inserts in few log entries. The body's lines are all validated before the
 * first is applied; then one command follows the other. Runs on {@link LongReads}.
 */
public final class TreeLoadHandler {
  /** The limit of an idempotency key, less the separator and command number that are appended. */
  private static final int KEY_BYTES_MAX = Command.IDEMPOTENCY_KEY_BYTES_MAX - 8;

  private final TreeRequests requests;

  public TreeLoadHandler(TreeRequests requests) {
    this.requests = requests;
  }

  public List<Route> routes() {
    return List.of(requests.route("load", OutcomeGroup.TREE, this::load));
  }

  private void load(ApiExchange call) {
    TreeId tree = TreeRequests.tree(TreeForm.of(call.query().toString()));
    call.uses(Subject.Kind.TREE, tree.name());
    if (call.body().isEmpty()) {
      throw new RequestRefusedException(Outcome.MISSING_PARAMETER, "body");
    }
    Optional<ClientKey> idempotencyKey = idempotencyKey(call);
    Bytes body = call.body();
    call.respondFrom(
        requests.longReads(),
        () -> {
          LoadLines.check(body);
          return new Load(tree, new LoadLines(body), call, idempotencyKey).next(0, 0);
        });
  }

  /** The load's idempotency key. Its limit is lower, as each command appends its number. */
  private static Optional<ClientKey> idempotencyKey(ApiExchange call) {
    Optional<ClientKey> key = IdempotencyKey.given(call);
    if (key.isEmpty()) {
      Guard.IDEMPOTENCY_KEY.refuseMisspelled(call.query().names());
    } else if (call.header(IdempotencyKey.HEADER).orElseThrow().length() > KEY_BYTES_MAX) {
      throw new RequestRefusedException(Outcome.TOO_LONG, "Idempotency-Key");
    }
    return key;
  }

  /** One load in flight; its commands run one after another. */
  private final class Load {
    private final TreeId tree;
    private final LoadLines lines;
    private final ApiExchange call;
    private final Optional<ClientKey> idempotencyKey;
    private int commands;

    Load(TreeId tree, LoadLines lines, ApiExchange call, Optional<ClientKey> idempotencyKey) {
      this.tree = tree;
      this.lines = lines;
      this.call = call;
      this.idempotencyKey = idempotencyKey;
    }

    /** Executes the next command; the arguments are the counts so far. */
    CompletableFuture<Reply> next(int inserted, int existing) {
      List<TreeEntry> entries = lines.nextCommand();
      if (entries.isEmpty()) {
        TreeResult all = new TreeResult.Loaded(inserted, existing);
        return CompletableFuture.completedFuture(
            TreeRequests.reply(new Replicated<>(all, -1, false)));
      }
      TreeCommand command = new TreeCommand.Load(tree, entries, requests.settings().creation());
      return requests
          .store()
          .execute(command, nextOptions())
          .exceptionallyCompose(failure -> failed(failure, inserted + existing))
          .thenCompose(done -> after(done, inserted, existing));
    }

    /** A header cannot contain the NUL separator, so derived keys never collide with a client's. */
    private RequestOptions nextOptions() {
      Bytes number = Bytes.of(0).concat(Bytes.utf8(Integer.toString(commands++)));
      return TreeRequests.write(
          call,
          requests.longReads().executor(),
          idempotencyKey.map(key -> key.ofPart(name -> name.concat(number)).encode()));
    }

    private CompletableFuture<Reply> after(
        Replicated<TreeResult> done, int inserted, int existing) {
      if (done.value() instanceof TreeResult.Loaded) {
        TreeResult.Loaded loaded = (TreeResult.Loaded) done.value();
        return next(inserted + loaded.inserted(), existing + loaded.existing());
      }
      return CompletableFuture.completedFuture(TreeRequests.reply(done));
    }

    /** Once lines were applied, the failure must not claim that nothing was done. */
    private CompletableFuture<Replicated<TreeResult>> failed(Throwable failure, int applied) {
      Throwable cause = Futures.cause(failure);
      boolean mixed = applied > 0 && cause instanceof ReplicationException;
      return CompletableFuture.failedFuture(
          mixed ? new OutcomeUnknownException("lines 1 to " + applied + " were loaded") : failure);
    }
  }
}
