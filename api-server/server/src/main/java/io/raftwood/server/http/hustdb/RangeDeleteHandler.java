package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand.DeleteRange;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvStore;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.scan.ClusterDeletion;
import io.raftwood.kv.scan.ScanCursor;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.AuditEvent;
import io.raftwood.server.client.AuditedRemoval;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.DatabaseParameter;
import io.raftwood.server.http.call.FormBody;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestParameters;
import io.raftwood.server.http.call.Route;
import io.raftwood.top.Subject;
import java.util.List;
import java.util.Optional;

/**
 * {@code POST /delrange}: deletes a table, or a range of its records or of keys. Runs on I/O
 * threads.
 */
public final class RangeDeleteHandler {
  private static final List<String> BOUNDS = List.of("prefix", "from", "to");
  private static final List<String> OTHERS = List.of("tb", "all", "cursor");
  private static final KvResult.Handler<Reply> REPLIES = new ResultReply();

  /** Sets its cursors apart from those of pages and counts, which begin with 0 and 1. */
  private static final int CURSOR_TAG = 2;

  private final KvStore store;
  private final KvGroups groups;
  private final HttpSettings settings;
  private final RequestParameters parameters = new RequestParameters(HustdbDialect.DEFAULT);

  public RangeDeleteHandler(KvStore store, KvGroups groups, HttpSettings settings) {
    this.store = store;
    this.groups = groups;
    this.settings = settings;
  }

  /** The route has the statuses of a batch, since no client of hustdb expects 404 from it. */
  public List<Route> routes() {
    return List.of(
        new Route("/delrange", "delrange", OutcomeGroup.BATCH, true, "POST", this::delete)
            .with(Access.WRITE));
  }

  private void delete(ApiExchange call) {
    RawQuery query = FormBody.parameters(call, settings.limits().parametersMax());
    DatabaseParameter.check(call, query);
    refuseIgnored(query);
    Bytes table = RangeParameters.table(query);
    NameRange names = RangeParameters.names(query);
    boolean bounded = BOUNDS.stream().anyMatch(query::mentions);
    boolean all = parameters.flag(query, "all", false);
    if (all && bounded) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "all");
    }
    if (!all && !bounded && table.isEmpty()) {
      throw new RequestRefusedException(Outcome.MISSING_PARAMETER, "tb, prefix, from, to or all");
    }
    ByteWriter selection =
        new ByteWriter().u8(CURSOR_TAG).sized(names.from()).sized(names.to().orElse(Bytes.EMPTY));
    CursorText cursors = new CursorText(call.database(), table, selection.toBytes());
    Bytes from =
        parameters.raw(query, "cursor").map(text -> cursors.read(text).place()).orElse(Bytes.EMPTY);
    NameRange rest = names.intersect(new NameRange(from, Optional.empty()));
    RequestOptions options = parameters.writeOptions(call);
    AuditedRemoval removal = audit(call, table, bounded);
    if (call.bundle().isPresent()) {
      deleteAtomically(
          call, new DeleteRange(table, rest, KvLimits.PAGE_RECORDS_MAX, true), removal, options);
    } else {
      call.respondWhen(
          ClusterDeletion.run(groups, table, rest, removal::appliedAt, options),
          done ->
              RangeJson.deleted(
                  done.deleted(), cursors.json(done.next().map(name -> new ScanCursor(0, name)))));
    }
  }

  /** To ignore an unknown or an empty parameter would delete more than its sender meant. */
  private static void refuseIgnored(RawQuery query) {
    for (String parameter : query.toString().split("&", -1)) {
      String name = parameter.split("=", 2)[0];
      boolean known =
          BOUNDS.contains(name) || OTHERS.contains(name) || DatabaseParameter.NAMES.contains(name);
      boolean empty = parameter.length() <= name.length() + 1 && !name.equals("cursor");
      if (!parameter.isEmpty() && (!known || empty)) {
        // The name is echoed in a header.
        throw new RequestRefusedException(
            Outcome.MALFORMED_PARAMETER, name.matches("[\\w-]{1,32}") ? name : "name");
      }
    }
  }

  /** The bounds are keys, which the audit log never shows. */
  private static AuditedRemoval audit(ApiExchange call, Bytes table, boolean bounded) {
    String details = " database=" + call.database();
    if (!table.isEmpty()) {
      call.uses(Subject.Kind.TABLE, table);
      details += AuditEvent.field("table", table);
    }
    return call.audit(call.operation(), details + " range=" + (bounded ? "part" : "all"));
  }

  /**
   * A group that has split refuses a spread range itself, after it has looked for the result of an
   * earlier attempt. The groups that a cluster was formed with do not know of each other.
   */
  private void deleteAtomically(
      ApiExchange call, DeleteRange command, AuditedRemoval removal, RequestOptions options) {
    List<KvGroups.Group> all = groups.groups();
    if (all.isEmpty()) {
      throw new RequestRefusedException(Outcome.NOT_READY, "");
    }
    if (all.stream().filter(group -> !group.splitOff()).count() > 1
        && command.isSpread(groups.rule())) {
      call.respond(new KvResult.Spread().dispatch(REPLIES));
      return;
    }
    call.respondWhen(
        store.execute(command, options),
        done -> {
          if (done.value() instanceof KvResult.Removed(int count, _, long index) && count > 0) {
            groups
                .groupOf(command.routingKey())
                .ifPresent(group -> removal.appliedAt(group.name(), index));
          }
          return done.value() instanceof KvResult.PageTooLarge
              ? Reply.of(Outcome.TOO_LONG, "range")
              : done.value().dispatch(REPLIES);
        });
  }
}
