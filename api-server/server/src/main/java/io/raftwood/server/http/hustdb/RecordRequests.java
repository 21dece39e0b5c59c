package io.raftwood.server.http.hustdb;

import io.raftwood.admin.SyncStatus;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvStore;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.Ttl;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.transaction.Transactions;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.Guard;
import io.raftwood.server.http.call.NumberText;
import io.raftwood.server.http.call.PercentCode;
import io.raftwood.server.http.call.Preconditions;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestParameters;
import io.raftwood.top.Subject;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Parameter parsing and execution for all record endpoints. Runs on I/O threads. Methods that read
 * a request throw {@link RequestRefusedException}.
 */
public final class RecordRequests {
  private static final long VERSION_MAX_STRICT = 4_194_303;
  private static final KvResult.Handler<Reply> REPLIES = new ResultReply();

  private final KvStore store;
  private final ConditionalWrites conditional;
  private final HustdbDialect dialect;
  private final RequestParameters parameters;
  private final SyncStatus sync;
  private final int keyBytesMax;

  /** Requests to {@code store}; {@code sync} knows which replicas lag. */
  public RecordRequests(
      KvStore store, Transactions transactions, SyncStatus sync, HttpSettings settings) {
    this(
        new ConditionalWrites(store, transactions),
        sync,
        settings.dialect(),
        settings.limits().keyBytesMax());
  }

  private RecordRequests(
      ConditionalWrites conditional, SyncStatus sync, HustdbDialect dialect, int keyBytesMax) {
    this.store = conditional.store();
    this.conditional = conditional;
    this.sync = sync;
    this.dialect = dialect;
    this.parameters = new RequestParameters(dialect);
    this.keyBytesMax = keyBytesMax;
  }

  /** For the endpoints that hustdb lacks: no mode lets them ignore a malformed guard. */
  RecordRequests inDefaultDialect() {
    return new RecordRequests(conditional, sync, HustdbDialect.DEFAULT, keyBytesMax);
  }

  HustdbDialect dialect() {
    return dialect;
  }

  RequestParameters parameters() {
    return parameters;
  }

  /** {@code key}: a key or hash field. */
  Bytes key(ApiExchange call) {
    return parameters.required(call.query(), "key", keyBytesMax);
  }

  /** The plain key in {@code key}. */
  RecordId keyId(ApiExchange call) {
    Bytes key = key(call);
    call.uses(Subject.Kind.KEY, key);
    return RecordId.key(key);
  }

  /** {@code tb}. */
  Bytes table(ApiExchange call) {
    Bytes table = parameters.table(call.query());
    call.uses(Subject.Kind.TABLE, table);
    return table;
  }

  /** The value: the body, else {@code val}. */
  Bytes value(ApiExchange call) {
    Bytes value = anyValue(call);
    if (value.isEmpty()) {
      throw new RequestRefusedException(Outcome.MISSING_PARAMETER, "val");
    }
    return value;
  }

  /** The value of a key. hustdb refuses an empty one, so that takes {@code allow-empty}. */
  Bytes keyValue(ApiExchange call) {
    return parameters.flag(call.query(), "allow-empty", false) ? anyValue(call) : value(call);
  }

  private Bytes anyValue(ApiExchange call) {
    return call.body().isEmpty() ? parameters.value(call.query()).orElse(Bytes.EMPTY) : call.body();
  }

  /** The member of a set: the body, byte for byte. */
  Bytes member(ApiExchange call) {
    if (call.body().isEmpty()) {
      throw new RequestRefusedException(Outcome.MISSING_MEMBER, "body");
    }
    return bounded(call.body());
  }

  /**
   * The member of a sorted set: the body, else {@code key}. Strict mode percent-decodes the body
   * too, as the original does. The default takes it byte for byte: a body is bytes, and so every
   * member can be sent as the listings return it.
   */
  Bytes scoredMember(ApiExchange call) {
    Bytes body = dialect.strict() ? PercentCode.decodeLeniently(call.body()) : call.body();
    if (!body.isEmpty()) {
      return bounded(body);
    }
    return parameters
        .decoded(call.query(), "key", keyBytesMax)
        .filter(member -> !member.isEmpty())
        .orElseThrow(() -> new RequestRefusedException(Outcome.MISSING_MEMBER, "key"));
  }

  private static Bytes bounded(Bytes member) {
    if (member.length() > KvLimits.MEMBER_BYTES_MAX) {
      throw new RequestRefusedException(Outcome.MEMBER_TOO_LONG, "member");
    }
    return member;
  }

  /** The expiry of a write that replaces a value: none, unless the request names one. */
  Ttl ttl(ApiExchange call) {
    return ttl(call, Ttl.capped(0));
  }

  /** An increment keeps the expiry unless it names one. The original drops it. */
  Ttl incrementTtl(ApiExchange call) {
    boolean keeps = !dialect.strict() && parameters.flag(call.query(), "keep-ttl", true);
    return keeps ? ttl(call, Ttl.KEEP) : ttl(call);
  }

  /**
   * {@code keep-ttl} or {@code expires-in}, else {@code ttl}. With either of the first two, {@code
   * ttl} is ignored, so a client can use it as a fallback for nodes that do not know them.
   */
  private Ttl ttl(ApiExchange call, Ttl ifAbsent) {
    boolean keep = parameters.flag(call.query(), "keep-ttl", false);
    Optional<String> exact = parameters.raw(call.query(), "expires-in");
    if (exact.isPresent()) {
      long seconds = NumberText.signed64(exact.get()).orElse(0);
      if (keep || seconds < 1 || seconds > Ttl.EXACT_SECONDS_MAX) {
        throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "expires-in");
      }
      return Ttl.after(seconds);
    }
    if (keep) {
      return Ttl.KEEP;
    }
    if (parameters.raw(call.query(), "ttl").isEmpty()) {
      return ifAbsent;
    }
    long seconds = parameters.unsigned32(call.query(), "ttl");
    return dialect.strict() && seconds > KvLimits.TTL_SECONDS_MAX
        ? Ttl.capped(0)
        : Ttl.after(seconds);
  }

  /** {@code ver}; 0 = unconditional. */
  long expectedVersion(ApiExchange call) {
    parameters.refuseMisspelled(call, Guard.REVISION);
    if (parameters.raw(call.query(), "ver").isEmpty()) {
      parameters.refuseMisspelled(call, Guard.VERSION);
    }
    long version = parameters.unsigned32(call.query(), "ver");
    if (dialect.strict() && version > VERSION_MAX_STRICT) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "ver");
    }
    return version;
  }

  /** Queries the store with the requested {@code consistency}, and responds. */
  void read(ApiExchange call, KvQuery query) {
    read(call, query, parameters.readOptions(call));
  }

  /** Like {@link #read}, for an endpoint that hustdb lacks: it is never stale unless asked to. */
  void readFresh(ApiExchange call, KvQuery query) {
    read(
        call,
        query,
        RequestParameters.readOptions(call, parameters.consistency(call.query()), call.executor()));
  }

  private void read(ApiExchange call, KvQuery query, RequestOptions options) {
    Preconditions wanted = call.preconditions();
    call.respondWhen(
        store.query(query, options),
        found ->
            wanted.ofRead(found.value().dispatch(REPLIES)).freshAs(found, options.consistency()));
  }

  /** Executes {@code command} on {@code id} and responds. */
  void write(ApiExchange call, RecordId id, KvCommand command) {
    RequestOptions options = parameters.writeOptions(call);
    Preconditions wanted = call.preconditions();
    UnaryOperator<Reply> synced = reply -> reply.lagging(sync.lagging(id.in(call.database())));
    if (wanted.arePresent()) {
      call.respondWhen(conditional.execute(wanted, id, command, options), synced);
    } else {
      call.respondWhen(
          store.execute(command, options), done -> synced.apply(done.value().dispatch(REPLIES)));
    }
  }
}
