package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.redis.store.StorePolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The log of a group that gets random commands, transactions and scripts, and meets its limits. */
public final class SampleLog {
  private static final String MIB = "v".repeat(1 << 20);

  /** Each runs alone, and most are refused at feature level 6. */
  private static final String AT_LIMITS =
      """
      zremrangebyscore scores -inf 100500
      zremrangebyrank scores 5 99000
      zunionstore union 1 scores
      copy list copy
      lpop list 100001
      lrem list 1 100500
      lrem list -1 150000
      linsert list before 500 new
      ltrim list 100001 -2
      ltrim list 150000 150010
      setbit large 7 0
      setbit large 7 1
      bitfield large set u8 800 1 get u8 80000 incrby u4 8388600 1
      setrange large 1048570 beyond-the-end""";

  private static final String SCRIPTS =
      """
      redis.call('set', 'listed', redis.pcall('keys', '*').err .. redis.pcall('flushdb').err)
      redis.call('set', 'listed', redis.pcall('scan').err) return redis.acl_check_cmd('dbsize')
      local s = '' for i = 1, 4000 do s = s .. '0123456789' end return #s
      for i = 1, 3e5 do local t = {i} end redis.call('set', 'heap', collectgarbage('count'))
      for i = 1, 2e7 do end
      for i = 1, 380 do redis.call('getbit', 'large', i) end return 1
      for i = 1, 390 do redis.call('getbit', 'large', i) end return 1
      for i = 1, 40 do redis.call('setbit', 'large', i, 1) end
      return redis.pcall('lrange', 'list', 0, -1)[7]
      local p = string.rep('x', 1e6) for i = 1, 40 do redis.call('hset', 'fields', i, p) end""";

  private static final String RUNAWAY =
      """
      for i = 1, %d do redis.call('getbit', 'large', 0) end
      for i = 1, 60 do local x = string.rep('a', 1000000) end
      while true do end""";

  private final InMemoryRedis redis;
  private final RedisStore store;
  private final List<Bytes> entries = new ArrayList<>();

  private SampleLog(int level) {
    redis = new InMemoryRedis(level);
    StorePolicy policy = new StorePolicy(any -> true, false, 4L << 30, () -> level);
    store = new ReplicatedRedisStore(redis, redis, policy);
    entries.add(EntryCodec.encode(0, List.of(new KernelCommand.RaiseLevel(level).toCommand())));
    redis.onEntry(entries::add);
  }

  /**
   * The entries that this build proposes at {@code level}, with so many random ones of each kind.
   */
  public static List<Bytes> entries(int level, long seed, int count) {
    SampleLog log = new SampleLog(level);
    SplittableRandom random = new SplittableRandom(seed);
    List<Supplier<List<Bytes>>> kinds =
        new ArrayList<>(
            List.of(
                new RandomCalls(random, RandomCalls.OF_KEYS)::next,
                new RandomCalls(random, RandomCalls.OF_OBJECTS)::next,
                new SortedSetCalls(random)::next,
                new GenericCalls(random, StreamCalls.OF_GROUPS)::next));
    GenericCalls.ALL.forEach(template -> kinds.add(new GenericCalls(random, template)::next));
    for (Supplier<List<Bytes>> kind : kinds) {
      for (int i = 0; i < count; i++) {
        log.sendRandom(random, kind);
      }
    }
    log.meetLimits();
    return log.entries;
  }

  private void sendRandom(SplittableRandom random, Supplier<List<Bytes>> kind) {
    redis.pass(random.nextInt(3));
    switch (random.nextInt(4)) {
      case 0 -> transaction(Stream.generate(kind).limit(5).toList());
      case 1 -> {
        List<Bytes> script = words("eval", "return redis.pcall(unpack(ARGV))", "0");
        send(Stream.concat(script.stream(), kind.get().stream()).toList());
      }
      default -> send(kind.get());
    }
  }

  private void meetLimits() {
    send(words("del", "scores", "list", "large"));
    send(words("set", "large", MIB));
    for (int first = 0; first < 210_000; first += 70_000) {
      send(numbered("rpush list", first, i -> Stream.of("" + i)));
    }
    for (int first = 0; first < 140_000; first += 70_000) {
      send(numbered("zadd scores", first, i -> Stream.of("" + i, "" + i)));
    }
    AT_LIMITS.lines().forEach(call -> send(words(call.split(" ", 0))));
    SCRIPTS.lines().forEach(script -> send(words("eval", script, "0")));
    String commented = "-- a line of explanation\n".repeat(1000) + "return 1";
    for (int calls : List.of(30, 40, 500)) {
      transaction(Collections.nCopies(calls, words("append", "large", "x")));
      transaction(Collections.nCopies(calls, words("eval", commented, "0")));
    }
    // What a refused script was charged decides whether the next one in its entry runs.
    for (int reads : List.of(130, 195)) {
      send(words("eval", RUNAWAY.formatted(reads), "0"));
      send(words("eval", "return redis.call('incr', 'behind')", "0"));
      List<Bytes> last = entries.subList(entries.size() - 2, entries.size());
      Bytes both =
          EntryCodec.encode(
              redis.clockMillis(),
              last.stream().map(entry -> EntryCodec.decode(entry).commands().get(0)).toList());
      last.clear();
      entries.add(both);
    }
  }

  private static List<Bytes> numbered(String head, int first, IntFunction<Stream<String>> part) {
    Stream<String> parts = IntStream.range(first, first + 70_000).boxed().flatMap(part::apply);
    return Stream.concat(Stream.of(head.split(" ", 0)), parts).map(Bytes::utf8).toList();
  }

  private static List<Bytes> words(String... arguments) {
    return Stream.of(arguments).map(Bytes::utf8).toList();
  }

  private void send(List<Bytes> call) {
    parse(call).ifPresent(this::execute);
  }

  private void transaction(List<List<Bytes>> calls) {
    List<RedisCommand> parsed = calls.stream().flatMap(call -> parse(call).stream()).toList();
    if (!parsed.isEmpty()) {
      execute(new RedisTransaction(Map.of(), parsed));
    }
  }

  private void execute(RedisCommand command) {
    store.execute(command, TestOptions.INLINE).join();
  }

  private static Optional<RedisCommand> parse(List<Bytes> call) {
    try {
      return CommandTable.parse(call).filter(command -> !(command instanceof RedisListing));
    } catch (RedisSyntaxException e) {
      return Optional.empty();
    }
  }
}
