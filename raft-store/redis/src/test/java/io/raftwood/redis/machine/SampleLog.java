package io.raftwood.redis.machine;

import io.raftwood.backup.RestoreMachine;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.machine.EvictionMachine;
import io.raftwood.kv.machine.MeasurementMachine;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.machine.script.LibraryArchive;
import io.raftwood.redis.rdb.DumpPayload;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.redis.store.StorePolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The log of a group that gets random commands, transactions and scripts, and meets its limits.
 * {@code former/record-outcomes} runs it without the tests' libraries.
 */
public final class SampleLog {
  private static final String MIB = "v".repeat(1 << 20);

  /** Each runs alone. */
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
      setrange large 1048570 beyond-the-end\
      """;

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
      local p = string.rep('x', 1e6) for i = 1, 40 do redis.call('hset', 'fields', i, p) end\
      """;

  private static final String RUNAWAY =
      """
      for i = 1, %d do redis.call('getbit', 'large', 0) end
      for i = 1, 60 do local x = string.rep('a', 1000000) end
      while true do end\
      """;

  /** The first ones change the database, list and flush. The others exceed a limit of level 7. */
  private static final String NEWER_SCRIPTS =
      """
      redis.call('select', 3) redis.call('mset', 'a', 1, 'b', 2) return redis.call('keys', '[ab]*')
      redis.call('select', 3) return {redis.call('scan', 0), redis.call('randomkey'), redis.call('dbsize')}
      redis.call('select', 3) redis.call('flushdb') return redis.REDIS_VERSION
      for i = 1, 4000 do redis.call('append', 'large', 'x') end
      local t = {} for i = 1, 70 do t[i] = string.rep('x', 2^20 + i) end
      redis.call('incr', 'undone') return string.rep('x', 2^23 + 2^13)\
      """;

  /** On full disks: whether a call counts as taking a job, and whether it may follow that. */
  private static final List<String> WORKERS =
      List.of(
          "redis.pcall(unpack(ARGV)) return redis.call('hset', 'outcomes', 'job', 'done')",
          "redis.call('lpop', 'jobs') return redis.pcall(unpack(ARGV))");

  private static final String CALLER = "return redis.pcall(unpack(ARGV))";

  private final InMemoryRedis redis;
  private final List<Bytes> entries = new ArrayList<>();
  private RedisStore store;

  private SampleLog() {
    // The objects of this level have no byte counts yet.
    int first = FeatureLevel.RELEASE_1_2;
    redis =
        new InMemoryRedis(
            first,
            new EvictionMachine(),
            new MeasurementMachine(),
            new RestoreMachine(List.of(new RecordArchive(), new LibraryArchive())));
    limitWork(StorePolicy.DEFAULT_WORK_MAX);
    entries.add(EntryCodec.encode(0, List.of(new KernelCommand.RaiseLevel(first).toCommand())));
    redis.onEntry(entries::add);
  }

  /**
   * The entries that this build proposes at {@code level}, with so many random ones of each kind.
   */
  public static List<Bytes> entries(int level, long seed, int count) {
    SampleLog log = new SampleLog();
    SampleObjects objects = new SampleObjects(log.redis);
    objects.raiseAndMeasure(level);
    new SampleDatabases(log.redis).run();
    SplittableRandom random = new SplittableRandom(seed);
    List<Supplier<List<Bytes>>> kinds =
        new ArrayList<>(
            List.of(
                new RandomCalls(random, RandomCalls.OF_KEYS)::next,
                new RandomCalls(random, RandomCalls.OF_OBJECTS)::next,
                new SortedSetCalls(random)::next,
                new GenericCalls(random, StreamCalls.OF_GROUPS)::next));
    for (String template : GenericCalls.ALL) {
      // Thousands of random names would double the size of the log.
      kinds.add(new GenericCalls(random, template.replace("$id*900", "$id*90"))::next);
    }
    kinds.forEach(kind -> log.sendRandom(random, kind, count));
    for (NewerCalls calls : NewerCalls.ALL) {
      log.sendRandom(random, new GenericCalls(random, calls.template())::next, count / 3);
    }
    log.dumpAndRestore();
    log.displaceScripts();
    log.repeatLookups();
    SampleCalls.of(random).forEach(kind -> log.sendRandom(random, kind, count));
    SampleCalls.atLimits().forEach(log::send);
    log.restoreLibraries();
    objects.continueImports();
    objects.loseCount();
    // A low limit ends the endless scripts sooner.
    log.limitWork(384L << 20);
    log.meetLimits();
    return log.entries;
  }

  private void limitWork(long workMax) {
    // Database 0 holds what the later entries work on.
    StorePolicy policy = new StorePolicy(database -> database > 0, false, workMax, () -> true);
    store = new ReplicatedRedisStore(redis, redis, policy);
  }

  private void sendRandom(SplittableRandom random, Supplier<List<Bytes>> kind, int count) {
    for (int i = 0; i < count; i++) {
      sendRandom(random, kind);
      if (i % 4 == 0) {
        send(words("rpush", "jobs", "job"));
        WORKERS.forEach(worker -> sendInMode(Invocation.Mode.REMOVE_ONLY, worker, kind));
      }
      if (i % 8 == 0) {
        sendInMode(Invocation.Mode.AT_LIMIT, CALLER, kind);
      }
    }
  }

  private void sendRandom(SplittableRandom random, Supplier<List<Bytes>> kind) {
    redis.pass(random.nextInt(3));
    switch (random.nextInt(4)) {
      case 0 -> transaction(Stream.generate(kind).limit(5).toList());
      case 1 -> send(script(CALLER, kind.get()));
      default -> send(kind.get());
    }
  }

  private static List<Bytes> script(String text, List<Bytes> arguments) {
    return Stream.concat(words("eval", text, "0").stream(), arguments.stream()).toList();
  }

  private void sendInMode(Invocation.Mode mode, String text, Supplier<List<Bytes>> kind) {
    execute(((GenericCommand) parse(script(text, kind.get())).orElseThrow()).inMode(mode));
  }

  /** A log that misses what it was written for would go unnoticed. */
  static void expect(boolean reached) {
    if (!reached) {
      throw new AssertionError("the sample has another outcome than it was written for");
    }
  }

  private void restoreLibraries() {
    send(words("function", "load", "replace", SampleCalls.library("a", "", "return 1")));
    RedisReply last =
        store
            .execute(
                new RedisTransaction(
                    Map.of(),
                    Stream.of(words("del", "d"), words("function", "dump"))
                        .map(call -> parse(call).orElseThrow())
                        .toList()),
                TestOptions.INLINE)
            .join()
            .value();
    Bytes payload = ((RedisReply.Bulk) ((RedisReply.Array) last).replies().get(1)).value();
    for (String policy : List.of("append", "replace", "flush")) {
      send(List.of(Bytes.utf8("function"), Bytes.utf8("restore"), payload, Bytes.utf8(policy)));
    }
  }

  private void dumpAndRestore() {
    for (String write :
        List.of(
            "set d v",
            "hsetex d ex 99 fields 2 b 1 a 2",
            "sadd d 2 1",
            "zadd d 1 a",
            "rpush d a b",
            "xadd d 1-1 f v")) {
      transaction(List.of(words("del", "d"), words(write.split(" ", 0)), words("dump", "d")));
      Bytes payload = ((RedisReply.Bulk) redis.call("dump", "d")).value();
      List<Bytes> restore = new ArrayList<>(words("restore", "restored by " + write, "0"));
      restore.add(DumpPayload.decode(payload, bytes -> {}));
      send(restore);
    }
  }

  /** More texts than a group stores, of which every third is used again. */
  private void displaceScripts() {
    for (int i = 0; i < 40; i++) {
      List<Bytes> script = words("eval", "return " + i + " --" + MIB.substring(1 << 15), "0");
      send(script);
      if (i % 3 == 0) {
        send(script);
      }
    }
  }

  /** More heads, and longer ones, than a command memoizes; and listings of an empty database. */
  private void repeatLookups() {
    String twice = "for r = 1, 2 do for i = 1, 300 do %s end end";
    for (String call :
        List.of(
            "redis.call('hset', 'memo' .. i, r, i)",
            "redis.call('append', 'memo-string' .. i % 20, string.rep('x', 70))")) {
      send(words("eval", twice.formatted(call), "0"));
    }
    for (String listing : List.of("'keys', 'a*'", "'scan', 0", "'randomkey'", "'flushdb'")) {
      send(words("eval", "redis.call('select', 9) return redis.call(" + listing + ")", "0"));
    }
  }

  private void meetLimits() {
    send(words("del", "scores", "list", "large"));
    send(words("set", "large", MIB));
    send(words(("rpush same" + " v".repeat(70_000)).split(" ", 0)));
    send(words(("zadd same-scores" + " 1 v".repeat(70_000)).split(" ", 0)));
    fill("'rpush', 'list'", "i", 210_000);
    fill("'zadd', 'scores'", "math.floor(i / 2)", 280_000);
    expect(redis.call("llen", "list").equals(new RedisReply.Number(210_000)));
    expect(redis.call("zcard", "scores").equals(new RedisReply.Number(140_000)));
    AT_LIMITS.lines().forEach(call -> send(words(call.split(" ", 0))));
    SCRIPTS.lines().forEach(script -> send(words("eval", script, "0")));
    NEWER_SCRIPTS.lines().forEach(script -> send(words("eval", script, "0")));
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

  /** By scripts, since the log is checked in and so many numbers compress badly. */
  private void fill(String call, String argument, int arguments) {
    String script =
        "local t = {} for i = ARGV[1] + 0, ARGV[1] + 6999 do t[#t + 1] = %s end return redis.call(%s, unpack(t))"
            .formatted(argument, call);
    for (int first = 0; first < arguments; first += 7000) {
      send(words("eval", script, "0", "" + first));
    }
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
