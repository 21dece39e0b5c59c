package io.raftwood.server.http.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.AuditEvent;
import io.raftwood.server.client.AuditedRemoval;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.TreeSettings;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.NumberText;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestParameters;
import io.raftwood.server.http.call.Route;
import io.raftwood.tree.TreeStore;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeBounds;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Parameter parsing and execution for all tree endpoints. Runs on I/O threads. Methods that read a
 * request throw {@link RequestRefusedException}.
 */
public final class TreeRequests {
  private static final TreeResult.Handler<Reply> REPLIES = new TreeReplies();

  private final TreeStore store;
  private final KvGroups groups;
  private final LongReads longReads;
  private final TreeSettings settings;

  /**
   * Requests to {@code store}.
   *
   * @param groups the groups that hold the trees
   * @param longReads threads for reads whose duration grows with their page
   */
  public TreeRequests(
      TreeStore store, KvGroups groups, LongReads longReads, TreeSettings settings) {
    this.store = store;
    this.groups = groups;
    this.longReads = longReads;
    this.settings = settings;
  }

  TreeStore store() {
    return store;
  }

  LongReads longReads() {
    return longReads;
  }

  TreeSettings settings() {
    return settings;
  }

  /** The route of a call; it responds with "not ready" until this node knows the cluster. */
  Route route(String call, OutcomeGroup family, Consumer<ApiExchange> handler) {
    String path = "dt/" + call;
    return new Route("/" + path, path, family, true, "POST", ifReady(handler));
  }

  private Consumer<ApiExchange> ifReady(Consumer<ApiExchange> handler) {
    return call -> {
      if (groups.groups().isEmpty()) {
        call.respond(Reply.of(Outcome.NOT_READY));
      } else {
        handler.accept(call);
      }
    };
  }

  /** {@code tree_id}. */
  static TreeId tree(TreeForm form) {
    return new TreeId(form.requireSome("tree_id", TreeLimits.TREE_ID_BYTES_MAX));
  }

  /** {@code key}. */
  static Bytes key(TreeForm form) {
    return form.requireSome("key", TreeLimits.KEY_BYTES_MAX);
  }

  /** {@code from}, {@code to} and {@code prefix}, for a walk upwards or in {@code reverse}. */
  static TreeBounds bounds(TreeForm form, boolean reverse) {
    return new TreeBounds(point(form, "from"), point(form, "to"))
        .within(point(form, "prefix"), reverse);
  }

  private static Bytes point(TreeForm form, String name) {
    return form.find(name, TreeLimits.KEY_BYTES_MAX).orElse(Bytes.EMPTY);
  }

  /** {@code value}. */
  static Bytes value(TreeForm form) {
    return form.require("value", TreeLimits.VALUE_BYTES_MAX);
  }

  /** {@code old_value}. */
  static Optional<Bytes> oldValue(TreeForm form) {
    return form.oldValue(TreeLimits.VALUE_BYTES_MAX);
  }

  /** {@code limit}. */
  static int limit(TreeForm form) {
    Optional<String> text = form.find("limit", Integer.MAX_VALUE).map(Bytes::toUtf8);
    if (text.isEmpty()) {
      return 1000;
    }
    long limit = NumberText.signed64(text.get()).orElse(0);
    if (limit < 1 || limit > TreeLimits.PAGE_ENTRIES_MAX) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "limit");
    }
    return (int) limit;
  }

  /**
   * {@code node_id}, 1 byte or more; empty if malformed, which means "no such node", not "bad
   * request".
   */
  static Optional<NodeId> node(TreeForm form) {
    return NodeId.parse(form.requireSome("node_id", Integer.MAX_VALUE).toUtf8());
  }

  /** Queries the store with the form's {@code consistency}, and responds. */
  void read(ApiExchange call, TreeForm form, TreeQuery query) {
    RequestOptions options = options(call, form, call.executor());
    call.respondWhen(store.query(query, options), found -> readReply(found, options));
  }

  /** Like {@link #read}, but on {@link LongReads}. */
  void readLong(ApiExchange call, TreeForm form, TreeQuery query) {
    RequestOptions options = options(call, form, longReads.executor());
    call.respondFrom(
        longReads, () -> store.query(query, options).thenApply(found -> readReply(found, options)));
  }

  /** Lists the trees of all groups and responds. */
  void list(ApiExchange call, TreeForm form, TreeQuery.ListTrees query) {
    RequestOptions options = options(call, form, longReads.executor());
    call.respondFrom(
        longReads,
        () ->
            groups
                .replanning(options, planned -> listings(query, planned))
                .thenApply(all -> readReply(merged(all, query), options)));
  }

  private CompletableFuture<List<Replicated<TreeResult.Trees>>> listings(
      TreeQuery.ListTrees query, RequestOptions options) {
    List<CompletableFuture<Replicated<TreeResult.Trees>>> asked =
        groups.groups().stream()
            .map(group -> store.list(group.slots().from(), query, options))
            .toList();
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenApply(done -> asked.stream().map(CompletableFuture::join).toList());
  }

  /** The result is stale if any part is; applied indexes of different groups are not comparable. */
  private static Replicated<TreeResult> merged(
      List<Replicated<TreeResult.Trees>> all, TreeQuery.ListTrees query) {
    TreeResult.Trees trees =
        TreeResult.Trees.merge(all.stream().map(Replicated::value).toList(), query.limit());
    long index = all.size() == 1 ? all.get(0).appliedIndex() : -1;
    return new Replicated<>(trees, index, all.stream().anyMatch(Replicated::stale));
  }

  private static RequestOptions options(ApiExchange call, TreeForm form, Executor executor) {
    return new RequestOptions(
        consistency(form), false, call.deadline(), Optional.empty(), executor, call.bundle());
  }

  private static ReadConsistency consistency(TreeForm form) {
    return form.find("consistency", Integer.MAX_VALUE)
        .map(Bytes::toUtf8)
        .map(RequestParameters::consistencyOf)
        .orElse(ReadConsistency.LINEARIZABLE);
  }

  private static Reply readReply(Replicated<TreeResult> found, RequestOptions options) {
    return reply(found).freshAs(found, options.consistency());
  }

  static Reply reply(Replicated<TreeResult> done) {
    return done.value().dispatch(REPLIES);
  }

  /** Executes {@code command} and responds. */
  void write(ApiExchange call, TreeCommand command) {
    Optional<Bytes> idempotencyKey = IdempotencyKey.of(call);
    RequestOptions options = write(call, call.executor(), idempotencyKey);
    call.respondWhen(store.execute(command, options), TreeRequests::reply);
  }

  /** Like {@link #write} for a drop, which has a line in the audit log. */
  void drop(ApiExchange call, TreeId tree) {
    LongConsumer appliedAt = audit(call, tree, "");
    RequestOptions options = write(call, call.executor(), IdempotencyKey.of(call));
    // A transaction does not tell its lines whether it has a key.
    boolean mayBeRetry = options.idempotencyKey().isPresent() || call.bundle().isPresent();
    call.respondWhen(
        store.execute(new TreeCommand.Drop(tree), options),
        done -> {
          if (done.value() instanceof TreeResult.Dropped(long index)) {
            // A result from below level 10 has no index. A retry's own entry is a later one.
            appliedAt.accept(index > 0 || mayBeRetry ? index : done.appliedIndex());
          }
          return reply(done);
        });
  }

  /**
   * Gives a removal in {@code tree} its line in the audit log, with further {@code details};
   * returns what takes its log index.
   */
  LongConsumer audit(ApiExchange call, TreeId tree, String details) {
    int database = call.database();
    AuditedRemoval removal =
        call.audit(
            call.operation(),
            " database=" + database + AuditEvent.field("tree", tree.name()) + details);
    return index ->
        groups
            .groupOf(rule -> rule.placement(tree.slot(database)))
            .ifPresent(group -> removal.appliedAt(group.name(), index));
  }

  /** Options of a command. */
  static RequestOptions write(ApiExchange call, Executor executor, Optional<Bytes> idempotencyKey) {
    return new RequestOptions(
        ReadConsistency.LINEARIZABLE,
        false,
        call.deadline(),
        idempotencyKey,
        executor,
        call.bundle());
  }

  /** Passes {@code node} to {@code rest}, or responds that there is no such node. */
  static void withNode(ApiExchange call, Optional<NodeId> node, Consumer<NodeId> rest) {
    node.ifPresentOrElse(rest, () -> call.respond(Reply.of(Outcome.NO_SUCH_NODE)));
  }
}
