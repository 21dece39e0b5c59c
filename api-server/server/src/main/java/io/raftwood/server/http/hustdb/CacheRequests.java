package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.StrictNumbers;
import io.raftwood.cache.CacheCommand;
import io.raftwood.cache.CacheLimits;
import io.raftwood.cache.CacheQuery;
import io.raftwood.cache.CacheResult;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.Guard;
import io.raftwood.server.http.call.PercentCode;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestParameters;
import io.raftwood.top.Subject;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Parameter parsing and execution for the cache endpoints. Numbers are read strictly in both modes.
 * Runs on I/O threads. Methods that read a request throw {@link RequestRefusedException}.
 */
public final class CacheRequests {
  private static final CacheResult.Handler<Reply> REPLIES = new CacheReply();

  private final CacheService service;
  private final HustdbDialect dialect;
  private final RequestParameters parameters;

  /** Requests to {@code service}. */
  public CacheRequests(CacheService service, HustdbDialect dialect) {
    this.service = service;
    this.dialect = dialect;
    this.parameters = new RequestParameters(dialect);
  }

  /** {@code key}: a key. */
  Bytes key(ApiExchange call) {
    return used(call, field(call));
  }

  private static Bytes used(ApiExchange call, Bytes name) {
    call.uses(Subject.Kind.CACHE, name);
    return name;
  }

  /** {@code key}: a field of a hash. */
  Bytes field(ApiExchange call) {
    return parameters.required(call.query(), "key", CacheLimits.NAME_BYTES_MAX);
  }

  /** {@code tb} of a write: any bytes, not decoded. */
  Bytes table(ApiExchange call) {
    return used(call, PercentCode.raw(text(call, "tb")));
  }

  /** {@code tb} of a read: strict mode allows only the characters of ordinary table names. */
  Bytes readTable(ApiExchange call) {
    return dialect.strict() ? used(call, parameters.table(call.query())) : table(call);
  }

  /** The value: the body, else {@code val}. */
  Bytes value(ApiExchange call) {
    Bytes value =
        call.body().isEmpty() ? parameters.value(call.query()).orElse(Bytes.EMPTY) : call.body();
    if (value.isEmpty()) {
      throw new RequestRefusedException(Outcome.MISSING_MEMBER, "val");
    }
    if (value.length() > CacheLimits.VALUE_BYTES_MAX) {
      throw new RequestRefusedException(Outcome.TOO_LONG, "val");
    }
    return value;
  }

  /** {@code expires-in}, else {@code ttl}, in seconds; 1 or more. */
  long ttl(ApiExchange call) {
    String name = ttlName(call);
    return seconds(name, text(call, name));
  }

  /** Like {@link #ttl}; 0 = absent. */
  long optionalTtl(ApiExchange call) {
    String name = ttlName(call);
    return parameters.raw(call.query(), name).map(text -> seconds(name, text)).orElse(0L);
  }

  private String ttlName(ApiExchange call) {
    return parameters.raw(call.query(), "expires-in").isPresent() ? "expires-in" : "ttl";
  }

  private static long seconds(String name, String text) {
    OptionalLong seconds = StrictNumbers.whole(PercentCode.raw(text));
    if (seconds.isEmpty() || seconds.getAsLong() < 1) {
      throw malformed(name);
    }
    return Math.min(seconds.getAsLong(), CacheLimits.TTL_SECONDS_MAX);
  }

  /** {@code val}: a signed 64-bit number. */
  long whole(ApiExchange call) {
    return StrictNumbers.whole(PercentCode.raw(text(call, "val")))
        .orElseThrow(() -> malformed("val"));
  }

  /** {@code val}: a decimal number, as text. */
  Bytes decimal(ApiExchange call) {
    Bytes number = PercentCode.raw(text(call, "val"));
    if (StrictNumbers.decimal(number).isEmpty()) {
      throw malformed("val");
    }
    return number;
  }

  /** An empty parameter is malformed here, not missing: the original responds differently. */
  private String text(ApiExchange call, String name) {
    Optional<String> text = parameters.raw(call.query(), name);
    if (text.isEmpty() && call.query().first(name).isPresent()) {
      throw malformed(name);
    }
    String found =
        text.orElseThrow(() -> new RequestRefusedException(Outcome.MISSING_PARAMETER, name));
    if (found.length() > CacheLimits.NAME_BYTES_MAX) {
      throw new RequestRefusedException(Outcome.TOO_LONG, name);
    }
    return found;
  }

  private static RequestRefusedException malformed(String name) {
    return new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
  }

  /** Queries the cache with the requested {@code consistency}, and responds. */
  void read(ApiExchange call, CacheQuery query) {
    RequestOptions options = parameters.readOptions(call);
    call.respondWhen(
        service.store().query(query, options),
        found -> found.value().dispatch(REPLIES).freshAs(found, options.consistency()));
  }

  /** Refuses the parameters of records that ask for what this write does not do. */
  private void refuseUnmet(ApiExchange call, boolean setsExpiry) {
    for (String name : parameters.checkedNames(call)) {
      boolean unmet =
          switch (name) {
            case "keep-ttl" -> parameters.flag(call.query(), name, false) == setsExpiry;
            case "ttl", "expires-in" -> !setsExpiry && !isZero(call, name);
            default ->
                Guard.REVISION.isMeantBy(name)
                    || Guard.VERSION.isMeantBy(name) && !isZero(call, name);
          };
      if (unmet) {
        throw malformed(name);
      }
    }
  }

  private boolean isZero(ApiExchange call, String name) {
    return parameters.raw(call.query(), name).equals(Optional.of("0"));
  }

  /**
   * Executes {@code command} and responds.
   *
   * @param setsExpiry whether the command has the request's TTL
   */
  void write(ApiExchange call, CacheCommand command, boolean setsExpiry) {
    refuseUnmet(call, setsExpiry);
    RequestOptions options = parameters.writeOptions(call);
    call.respondWhen(
        service.store().execute(command, options),
        done -> done.value().dispatch(REPLIES).lagging(service.lagging().ofCache()));
  }
}
