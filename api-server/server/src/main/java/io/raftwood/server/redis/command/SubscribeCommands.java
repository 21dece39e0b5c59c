package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.pubsub.PubSub;
import io.raftwood.redis.pubsub.Subscriber;
import io.raftwood.redis.pubsub.Topic;
import io.raftwood.redis.pubsub.Topic.Kind;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.LocalCommand.Within;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.SentinelAnnouncements;
import io.raftwood.server.redis.session.Session;
import io.raftwood.server.redis.session.Subscriptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * {@code SUBSCRIBE PSUBSCRIBE SSUBSCRIBE}, their opposites, and {@code RESET}. The channels of
 * Sentinel are the node's own: they need neither a user nor a majority.
 *
 * @param patience the timeout of a command's requests to the groups
 */
public record SubscribeCommands(NodeView view, PubSub pubSub, Duration patience) {
  /** The limit for clients without read access: each name gets a reply larger than itself. */
  private static final int FEW_NAMES = 64;

  /** How long {@code *} waits for the groups. */
  private static final Duration SENTINEL_PATIENCE = Duration.ofSeconds(1);

  /** The kind of topics that each command takes, by the command's name. */
  private static final Map<String, Kind> KINDS = kindsByCommand();

  /** The commands; they check the user themselves. */
  public List<LocalCommand> all() {
    List<LocalCommand> all = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      all.add(command(subscribe(kind), -2, (session, arguments) -> add(kind, session, arguments)));
      all.add(
          command(unsubscribe(kind), -1, (session, arguments) -> remove(kind, session, arguments)));
    }
    all.add(command("reset", 1, this::reset).within(Within.AT_ONCE));
    return all;
  }

  /**
   * The commands for {@code kind} on a port where the node alone publishes.
   *
   * @param admit may refuse the topics that a client adds
   */
  public static List<LocalCommand> local(Kind kind, BiConsumer<Session, List<Topic>> admit) {
    return List.of(
        LocalCommand.open(
            subscribe(kind),
            -2,
            (session, arguments) -> {
              List<Topic> topics = topics(kind, FEW_NAMES, arguments);
              admit.accept(session, topics);
              return added(kind, topics, session.subscriptions());
            }),
        LocalCommand.open(
            unsubscribe(kind),
            -1,
            (session, arguments) -> {
              Subscriptions own = session.subscriptions();
              return removed(kind, orAll(kind, topics(kind, FEW_NAMES, arguments), own), own);
            }));
  }

  private static Map<String, Kind> kindsByCommand() {
    Map<String, Kind> kinds = new HashMap<>();
    for (Kind kind : Kind.values()) {
      kinds.put(subscribe(kind), kind);
      kinds.put(unsubscribe(kind), kind);
    }
    return Map.copyOf(kinds);
  }

  private static LocalCommand command(String name, int arity, LocalCommand.Body body) {
    return new LocalCommand(LocalCommand.form(name, arity), true, Within.REFUSED, body);
  }

  private static String subscribe(Kind kind) {
    return Subscriptions.prefix(kind) + "subscribe";
  }

  private static String unsubscribe(Kind kind) {
    return Subscriptions.prefix(kind) + "unsubscribe";
  }

  /** Whether {@code call} subscribes or unsubscribes. */
  public static boolean changesSubscriptions(ParsedRequest call) {
    return KINDS.containsKey(call.name());
  }

  /**
   * Whether the names of {@code call}, which {@linkplain #changesSubscriptions subscribes or
   * unsubscribes}, may be joined with those of others. Sentinel's must not wait for a majority.
   */
  public static boolean isMergeable(ParsedRequest call) {
    List<Bytes> arguments = call.request().arguments();
    return arguments.size() > 1
        && arguments.stream()
            .skip(1)
            .map(name -> new Topic(KINDS.get(call.name()), name))
            .noneMatch(SentinelAnnouncements::isOfSentinel);
  }

  /** Throws if the client could not tell the reply to {@code call} from a message. */
  public static void requireAllowed(Session session, ParsedRequest call) {
    if (!session.onlyListens() || call.refusal().isPresent()) {
      return;
    }
    boolean ends = call.isAtOnce() && call.own().orElseThrow().open();
    if (!ends && !changesSubscriptions(call) && !call.name().equals("ping")) {
      throw LocalCommand.refused(
          "Can't execute '"
              + call.name()
              + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in"
              + " this context");
    }
  }

  private CompletableFuture<RespReply> add(Kind kind, Session session, List<Bytes> arguments) {
    List<Topic> topics = topics(kind, namesMax(session), arguments);
    Optional<Topic> ordinary =
        topics.stream().filter(topic -> !SentinelAnnouncements.isOfSentinel(topic)).findFirst();
    ordinary.ifPresent(topic -> requireAccess(session, topic));
    if (!Subscriptions.areAllowed(topics, session.user().channels())) {
      throw new RedisSyntaxException(Refusals.forbiddenChannel(session.user()));
    }
    List<Topic> shared =
        topics.stream().filter(topic -> isShared(topic) && hasAccess(session)).toList();
    Subscriptions own = session.subscriptions();
    if (SentinelAnnouncements.TOPICS.stream().anyMatch(topics::contains)
        || topics.contains(SentinelAnnouncements.RECONFIGURE)) {
      own.sentinel().hear(view.heard().get());
    }
    RespReply confirmations = added(kind, topics, own);
    if (shared.isEmpty()) {
      return CompletableFuture.completedFuture(confirmations);
    }
    return own.join(
            pubSub,
            subscriber ->
                ordinary.isPresent()
                    ? subscriber.subscribe(shared, patience)
                    : subscribeEventually(subscriber, shared))
        .thenApply(done -> confirmations);
  }

  private static RespReply added(Kind kind, List<Topic> topics, Subscriptions own) {
    return out -> {
      for (Topic topic : topics) {
        own.add(topic);
        confirm(subscribe(kind), kind, named -> named.bulk(topic.name()), own, out);
      }
    };
  }

  /** Whether {@code PUBLISH} reaches {@code topic}. */
  private static boolean isShared(Topic topic) {
    return topic.name().equals(SentinelAnnouncements.EVERYTHING)
        || !SentinelAnnouncements.isOfSentinel(topic);
  }

  /** A client of Sentinel is confirmed even without a majority; messages come once there is one. */
  private CompletableFuture<Void> subscribeEventually(Subscriber subscriber, List<Topic> topics) {
    long millis = view.ready().getAsBoolean() ? SENTINEL_PATIENCE.toMillis() : 0;
    return subscriber
        .subscribe(topics)
        .copy()
        .completeOnTimeout(null, millis, TimeUnit.MILLISECONDS);
  }

  private static boolean hasAccess(Session session) {
    return session.user().may(Role.READ);
  }

  private static void requireAccess(Session session, Topic topic) {
    Refusals.requireKnown(session.user());
    if (!hasAccess(session)) {
      throw Refusals.forbidden(session.user(), subscribe(topic.kind()));
    }
  }

  private CompletableFuture<RespReply> remove(Kind kind, Session session, List<Bytes> arguments) {
    Subscriptions own = session.subscriptions();
    List<Topic> topics = orAll(kind, topics(kind, namesMax(session), arguments), own);
    return leave(own, topics).thenApply(done -> removed(kind, topics, own));
  }

  private static List<Topic> orAll(Kind kind, List<Topic> named, Subscriptions own) {
    return named.isEmpty()
        ? own.all().stream().filter(topic -> topic.kind() == kind).toList()
        : named;
  }

  private static RespReply removed(Kind kind, List<Topic> topics, Subscriptions own) {
    return out -> {
      if (topics.isEmpty()) {
        confirm(unsubscribe(kind), kind, ReplyWriter::nil, own, out);
      }
      for (Topic topic : topics) {
        own.remove(topic);
        confirm(unsubscribe(kind), kind, named -> named.bulk(topic.name()), own, out);
      }
    };
  }

  private CompletableFuture<RespReply> reset(Session session, List<Bytes> arguments) {
    RespReply reply =
        out -> {
          session.reset();
          out.use(session.protocol());
          out.status("RESET");
        };
    return leave(session.subscriptions(), session.subscriptions().all()).thenApply(done -> reply);
  }

  private CompletableFuture<Void> leave(Subscriptions own, List<Topic> topics) {
    boolean ofSentinel = topics.stream().allMatch(SentinelAnnouncements::isOfSentinel);
    return own.leave(topics, ofSentinel ? SENTINEL_PATIENCE : patience);
  }

  private static int namesMax(Session session) {
    return hasAccess(session) ? RedisLimits.KEYS_MAX : FEW_NAMES;
  }

  private static List<Topic> topics(Kind kind, int most, List<Bytes> arguments) {
    if (arguments.size() - 1 > most) {
      throw LocalCommand.refused("a command has at most " + most + " channels");
    }
    return arguments.stream().skip(1).map(name -> new Topic(kind, name)).toList();
  }

  private static void confirm(
      String command, Kind kind, RespReply name, Subscriptions own, ReplyWriter out) {
    out.push(3);
    out.bulk(command);
    name.writeTo(out);
    int shards = own.count(Kind.SHARD);
    out.number(kind == Kind.SHARD ? shards : own.count() - shards);
  }
}
