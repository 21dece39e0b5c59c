package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Event;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.RespCodec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random calls report the events that Redis 7.0 notifies of. It takes the properties of {@link
 * RedisComparisonIT}. When {@code expired} comes is left to {@link KeyEventsTest}.
 */
class EventComparisonIT {
  private static final int CALLS = Integer.getInteger("raftwood.redis.calls", 3000);
  private static final long SEED = Long.getLong("raftwood.redis.seed", 20261228);
  private static final int CALLS_PER_ROUND = 100;
  private static final List<Bytes> MARK = arguments("publish mark between-calls");

  @TempDir Path directory;

  /** The first one of each command. */
  private final Map<String, String> differences = new TreeMap<>();

  private int compared;

  @Test
  void everyWriteReportsWhatRedisDoes() throws IOException {
    Optional<Path> program = RedisServer.program();
    assumeTrue(program.isPresent(), "Redis is not installed");
    try (RedisServer redis =
            RedisServer.start(program.get(), directory, "--notify-keyspace-events", "EA");
        SocketChannel channel = redis.another()) {
      new RespCodec(Channels.newInputStream(channel), Channels.newOutputStream(channel))
          .call(List.of(arguments("psubscribe *")));
      // It sends nothing, and reads one message for each call.
      RespCodec subscriber =
          new RespCodec(Channels.newInputStream(channel), OutputStream.nullOutputStream());
      for (Supplier<List<Bytes>> kind : kinds()) {
        for (int done = 0; done < CALLS; done += CALLS_PER_ROUND) {
          compare(redis, subscriber, Stream.generate(kind).limit(CALLS_PER_ROUND).toList());
        }
      }
    }
    assertThat(differences.values()).as("seed " + SEED).isEmpty();
    assertThat(compared).as("events").isGreaterThan(CALLS);
  }

  private static List<Supplier<List<Bytes>>> kinds() {
    SplittableRandom random = new SplittableRandom(SEED);
    List<Supplier<List<Bytes>>> kinds = new ArrayList<>();
    kinds.add(new RandomCalls(random, RandomCalls.OF_KEYS)::next);
    kinds.add(new RandomCalls(random, RandomCalls.OF_OBJECTS)::next);
    kinds.add(new SortedSetCalls(random)::next);
    kinds.add(new DatabaseCalls(random)::next);
    Stream.concat(
            GenericCalls.ALL.stream(), Stream.of(StreamCalls.OF_STREAMS, StreamCalls.OF_GROUPS))
        .forEach(template -> kinds.add(new GenericCalls(random, template)::next));
    return kinds;
  }

  private void compare(RedisServer redis, RespCodec subscriber, List<List<Bytes>> calls)
      throws IOException {
    redis.call(List.of(arguments("flushall"), arguments("select 0"), MARK));
    upToMark(subscriber);
    List<RedisReply> replies =
        redis.call(calls.stream().flatMap(call -> Stream.of(call, MARK)).toList());
    InMemoryRedis ours = new InMemoryRedis();
    ours.pass(System.currentTimeMillis() - ours.clockMillis());
    List<Event> heard = new ArrayList<>();
    ours.onEvents(heard::addAll);
    int database = 0;
    boolean alike = true;
    for (int i = 0; i < calls.size(); i++) {
      List<String> theirs = upToMark(subscriber);
      List<Bytes> call = calls.get(i);
      RedisReply reply = replies.get(2 * i);
      String name = Arguments.lower(call.get(0));
      if (name.equals("select")) {
        database = reply.equals(RedisReply.OK) ? Arguments.database(call.get(1)) : database;
      } else if (alike) {
        heard.clear();
        ours.callIn(database, call);
        List<String> here = notified(heard);
        compared += here.size();
        alike = here.equals(theirs);
        if (!alike) {
          List<String> shown = call.stream().map(Bytes::toUtf8).toList();
          differences.putIfAbsent(name, "\n%s: here %s, Redis %s".formatted(shown, here, theirs));
        }
      }
    }
  }

  private static List<String> notified(List<Event> events) {
    return events.stream()
        .map(KeyEvent.class::cast)
        .filter(event -> event.name() != EventName.EXPIRED && event.name() != EventName.FLUSHED)
        .map(event ->
            "__keyevent@%d__:%s %s".formatted(event.database(), event.name().text(), event.key()))
        .toList();
  }

  private static List<String> upToMark(RespCodec subscriber) throws IOException {
    List<String> events = new ArrayList<>();
    while (true) {
      List<RedisReply> parts = ((RedisReply.Array) subscriber.call(List.of(MARK)).get(0)).replies();
      String channel = ((RedisReply.Bulk) parts.get(2)).value().toUtf8();
      if (channel.equals("mark")) {
        return events;
      }
      if (!channel.endsWith(":expired")) {
        events.add(channel + " " + ((RedisReply.Bulk) parts.get(3)).value());
      }
    }
  }

  private static List<Bytes> arguments(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }
}
