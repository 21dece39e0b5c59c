package io.raftwood.server.redis.connection;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Session;
import io.raftwood.top.Cost;
import io.raftwood.top.RequestSampler;
import io.raftwood.top.Requester;
import io.raftwood.top.Subject;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Offers one connection's requests to the sampler. Confined to the connection's I/O thread. */
final class ConnectionUsage {
  private final RequestSampler sampler;
  private final Session session;
  private long lastReplyNanos = System.nanoTime();

  ConnectionUsage(RequestSampler sampler, Session session) {
    this.sampler = sampler;
    this.session = session;
  }

  /** {@code call} has got its reply at {@code now}. */
  void replied(ParsedRequest call, long replyBytes, long now) {
    // The requests of a pipeline wait together; that time counts once.
    long nanos = Math.max(0, Math.min(now - call.begunNanos(), now - lastReplyNanos));
    lastReplyNanos = now;
    long weight = sampler.draw(now, call.request().bytes() + replyBytes, nanos);
    if (weight > 0 && !session.node().sentinel()) {
      Requester from = requester(session);
      sampler.add(
          now,
          from,
          anyKey(call, from.database()),
          Cost.weighted(weight, argumentBytes(call), replyBytes, nanos));
    }
  }

  /** Of the request that {@code session} has just run or queued. */
  static Requester requester(Session session) {
    String user = session.user().isAsked() ? session.user().name().orElse("") : "";
    return new Requester(
        "redis", user, session.transaction().selected().orElse(session.database()));
  }

  private static long argumentBytes(ParsedRequest call) {
    long bytes = 0;
    for (Bytes argument : call.request().arguments()) {
      bytes += argument.length();
    }
    return bytes;
  }

  private static Optional<Subject> anyKey(ParsedRequest call, int database) {
    return call.data()
        .map(RedisTransaction::keys)
        .filter(keys -> !keys.isEmpty())
        .map(keys -> keys.get(ThreadLocalRandom.current().nextInt(keys.size())))
        .map(key -> new Subject(Subject.Kind.KEY, database, key));
  }
}
