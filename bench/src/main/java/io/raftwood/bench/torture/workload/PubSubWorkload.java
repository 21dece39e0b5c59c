package io.raftwood.bench.torture.workload;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import io.raftwood.bench.torture.check.Append;
import io.raftwood.bench.torture.check.AppendCheck;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.MessageCheck;
import io.raftwood.bench.torture.check.MessageCheck.Received;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/**
 * The pub/sub workload, with subscribers at every node. A message to a shared channel is pushed to
 * a list of the same name in the same transaction or script, so the list shows what was committed,
 * and in which order. One channel has a single publisher instead, which uses plain {@code PUBLISH}.
 */
public final class PubSubWorkload implements Workload {
  private static final List<String> SHARED = List.of("news:0", "news:1");
  private static final String PLAIN = "news:plain";
  private static final List<String> CHANNELS = List.of(SHARED.get(0), SHARED.get(1), PLAIN);
  private static final String PUBLISH =
      "redis.call('rpush', KEYS[1], ARGV[1]) redis.call('publish', KEYS[1], ARGV[1])";

  /** Exceeds the memory of a script, which is then undone. */
  private static final String UNDONE = PUBLISH + " string.rep('x', 1e9)";

  private final Appends shared = new Appends();
  private final Appends plain = new Appends();
  private final Queue<Received> received = new ConcurrentLinkedQueue<>();
  private final Queue<Subscriber> stillOpen = new ConcurrentLinkedQueue<>();
  private final Map<String, List<String>> lists = new HashMap<>();

  @Override
  public String name() {
    return Workloads.PUBSUB;
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    return new PubSubClient(endpoints, number);
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (RedisSession session = endpoints.redisSession(name(), 99)) {
      try {
        for (String channel : CHANNELS) {
          awaitNewMessage(session, channel);
        }
      } finally {
        stillOpen.forEach(Subscriber::close);
        for (String channel : SHARED) {
          FinalReads.require(channel, () -> readList(session, channel));
        }
      }
    }
  }

  /** An open subscriber that receives nothing more has missed messages, although no gap shows. */
  private void awaitNewMessage(RedisSession session, String channel) throws IOException {
    long start = session.now();
    FinalReads.require(
        "a message on " + channel + " for every open subscriber",
        () -> {
          publish(session, channel);
          Set<String> latest =
              pieces(channel.equals(PLAIN) ? plain : shared, one -> one.invokedAt() > start);
          stillOpen.removeIf(subscriber -> !subscriber.poll());
          return stillOpen.stream()
              .noneMatch(subscriber -> Collections.disjoint(latest, subscriber.received(channel)));
        });
  }

  private boolean readList(RedisSession session, String channel) {
    long start = session.now();
    if (!(session.ask(session.anyNode(), "LRANGE " + channel + " 0 -1") instanceof List<?> list)) {
      return false;
    }
    lists.put(channel, RedisConnection.strings(list));
    shared.found(session, channel, start, lists.get(channel));
    return true;
  }

  private boolean publish(RedisSession session, String channel) {
    int node = session.anyNode();
    if (channel.equals(PLAIN)) {
      return plain.add(session, PLAIN, one -> session.ask(node, "PUBLISH " + PLAIN + " " + one));
    }
    return shared.add(
        session,
        channel,
        message -> {
          String arguments = channel + " " + message;
          return session.random().nextBoolean()
              ? session.transaction(node, List.of("RPUSH " + arguments, "PUBLISH " + arguments))
              : session.ask(node, "EVAL \"" + PUBLISH + "\" 1 " + arguments);
        });
  }

  private static Set<String> pieces(Appends appends, Predicate<Append> wanted) {
    return appends.history().stream().filter(wanted).map(Append::piece).collect(toSet());
  }

  @Override
  public List<CheckResult> check() {
    return List.of(
        AppendCheck.check("pubsub: every acknowledged message committed once", shared.history()),
        MessageCheck.check("pubsub: in order, no gap, nothing uncommitted", committed(), placed()));
  }

  private Map<String, List<Append>> committed() {
    Map<String, Append> sent =
        shared.history().stream().filter(Append::change).collect(toMap(Append::piece, one -> one));
    Map<String, List<Append>> committed = new HashMap<>();
    lists.forEach((channel, list) ->
        committed.put(channel, list.stream().filter(sent::containsKey).map(sent::get).toList()));
    committed.put(PLAIN, plain.history().stream().filter(Append::known).toList());
    return committed;
  }

  /** Without the plain messages of unknown outcome, which may come at any place or not at all. */
  private List<Received> placed() {
    Set<String> unknown = pieces(plain, one -> !one.known());
    List<Received> all = new ArrayList<>();
    for (Received one : received) {
      List<String> messages = new ArrayList<>(one.messages());
      if (one.channel().equals(PLAIN)) {
        messages.removeAll(unknown);
      }
      all.add(new Received(one.channel(), one.confirmedAt(), messages));
    }
    return all;
  }

  @Override
  public void keep(Path directory) throws IOException {
    shared.writeTo(directory.resolve("pubsub-shared.jsonl"));
    plain.writeTo(directory.resolve("pubsub-plain.jsonl"));
    Files.write(
        directory.resolve("pubsub-received.txt"),
        received.stream().map(Received::toString).toList());
  }

  private final class PubSubClient implements Client {
    private final Endpoints endpoints;
    private final RedisSession session;
    private final List<String> channels;
    private final List<Subscriber> subscribers = new ArrayList<>();

    PubSubClient(Endpoints endpoints, int number) {
      this.endpoints = endpoints;
      this.session = endpoints.redisSession(name(), number);
      this.channels = number == 0 ? CHANNELS : SHARED;
      for (int node = 0; node < endpoints.redis().size(); node++) {
        subscribers.add(subscribe(node));
      }
    }

    private Subscriber subscribe(int node) {
      return session.random().nextBoolean()
          ? new Subscriber(endpoints, node, "SUBSCRIBE", CHANNELS, received::add)
          : new Subscriber(endpoints, node, "PSUBSCRIBE", List.of("news:*"), received::add);
    }

    @Override
    public boolean step() {
      for (int node = 0; node < subscribers.size(); node++) {
        if (!subscribers.get(node).poll() || session.random().nextInt(200) == 0) {
          subscribers.get(node).close();
          subscribers.set(node, subscribe(node));
        }
      }
      if (session.random().nextInt(50) == 0) {
        session.ask(session.anyNode(), "EVAL \"" + UNDONE + "\" 1 " + SHARED.get(0) + " undone;");
      }
      return publish(session, channels.get(session.random().nextInt(channels.size())));
    }

    @Override
    public void close() {
      stillOpen.addAll(subscribers);
      session.close();
    }
  }
}
