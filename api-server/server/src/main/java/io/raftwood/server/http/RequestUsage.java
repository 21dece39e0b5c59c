package io.raftwood.server.http;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.server.client.AuditEvent;
import io.raftwood.server.client.AuditedRemoval;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Route;
import io.raftwood.top.Cost;
import io.raftwood.top.Requester;
import io.raftwood.top.Subject;
import io.undertow.server.HttpServerExchange;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;

/** What one request has used, and for whom: for the sampler, the slow log and the audit log. */
final class RequestUsage {
  private static final Set<Outcome> DENIALS =
      EnumSet.of(Outcome.UNAUTHORIZED, Outcome.PASSWORD_DELAYED, Outcome.FORBIDDEN);

  private static final InetSocketAddress NO_ADDRESS = new InetSocketAddress(0);

  private final HttpContext context;
  private final HttpServerExchange exchange;

  /** The lines of a batch may begin on the thread that has checked its password. */
  private final Queue<AuditedRemoval> removals = new ConcurrentLinkedQueue<>();

  private InetSocketAddress writer = NO_ADDRESS;
  private String operation = "";
  private boolean identified;
  private boolean denied;
  private int database;
  private long bytesIn;
  private long bytesOut;
  private int keys;
  private Subject key;
  private Optional<AuditedRequest> audited = Optional.empty();

  RequestUsage(HttpContext context, HttpServerExchange exchange) {
    this.context = context;
    this.exchange = exchange;
  }

  void routed(Route route, RawQuery query) {
    operation = route.operation();
    database = route.database().orElse(0);
    if (route.changes()) {
      // A closed connection has no address, and a batch goes on without it.
      writer = Objects.requireNonNullElse(exchange.getSourceAddress(), NO_ADDRESS);
    }
    if (AuditedRequest.covers(route)) {
      audited =
          Optional.of(
              new AuditedRequest(context.audit(), route, query, exchange.getSourceAddress()));
    }
  }

  AuditedRemoval audit(String action, String details) {
    String user = context.access().user(exchange).orElse("");
    AuditedRemoval removal = new AuditedRemoval(context.audit(), user, writer, action, details);
    removals.add(removal);
    return removal;
  }

  /** Only the first outcome counts, except that a removal's may follow an unknown one. */
  void decided(Outcome outcome) {
    if (audited.isPresent()) {
      audited.get().ended(outcome);
    }
    for (AuditedRemoval removal : removals) {
      removal.requestEnded(outcome);
    }
    logIfDenied(outcome);
  }

  /** A request has one such line, however many of its parts are denied. */
  void logIfDenied(Outcome outcome) {
    // A closed connection has no address.
    if (!DENIALS.contains(outcome) || denied || exchange.getSourceAddress() == null) {
      return;
    }
    denied = true;
    InetSocketAddress client = exchange.getSourceAddress();
    Optional<String> user = context.access().claimedUser(exchange);
    if (user.isPresent() && outcome != Outcome.FORBIDDEN) {
      context.audit().add(AuditEvent.failedLogin(user.get(), client, outcome));
    } else if (audited.isEmpty()) {
      context.audit().add(AuditEvent.denied(user.orElse(""), client, operation, outcome));
    }
  }

  /** A name that nobody has checked may be another user's, or a misplaced password. */
  void judged(Route route, Outcome verdict) {
    identified =
        route.access() != Access.FREE && (verdict == Outcome.OK || verdict == Outcome.FORBIDDEN);
    if (audited.isPresent()) {
      audited.get().judged(requester(route).user(), verdict);
    }
    logIfDenied(verdict);
  }

  void uses(DatabaseSet databases) {
    List<Integer> numbers = databases.numbers();
    database = numbers.size() == 1 ? numbers.get(0) : Subject.NO_DATABASE;
  }

  /** Keeps one of a batch's keys, each with the same probability. */
  void uses(Subject.Kind kind, Bytes name) {
    keys++;
    if (keys == 1 || ThreadLocalRandom.current().nextInt(keys) == 0) {
      key = new Subject(kind, database, name);
    }
  }

  void received(long bytes) {
    bytesIn = bytes;
  }

  void sent(long bytes) {
    bytesOut = bytes;
  }

  /** The request has taken {@code nanos}, and ended at {@code now}. */
  void ended(Route route, long nanos, long now) {
    // A change goes on if its connection closes before the response.
    decided(Outcome.OUTCOME_UNKNOWN);
    long weight = context.sampler().draw(now, bytesIn + bytesOut, nanos);
    if (weight > 0 && !carriesRedis(route)) {
      context
          .sampler()
          .add(
              now,
              requester(route),
              Optional.ofNullable(key),
              Cost.weighted(weight, bytesIn, bytesOut, nanos));
    }
  }

  /** Those commands are counted one by one, each in its database. */
  private static boolean carriesRedis(Route route) {
    return route.operation().equals("redis");
  }

  Requester requester(Route route) {
    String user = identified ? context.access().user(exchange).orElse("") : "";
    if (route.operation().startsWith("redis")) {
      return new Requester("redis", user, carriesRedis(route) ? Subject.NO_DATABASE : database);
    }
    return switch (route.family()) {
      case ADMIN, CONSOLE, INFO, NONE, SERVICE, SYNC, TABLE ->
          new Requester("admin", user, Subject.NO_DATABASE);
      case TREE, TREE_READ -> new Requester("dt", user, database);
      default -> new Requester("hustdb", user, database);
    };
  }
}
