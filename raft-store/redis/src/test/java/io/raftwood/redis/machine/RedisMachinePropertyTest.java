package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.machine.blocking.BlockingCommands;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.geo.GeoCommands;
import io.raftwood.redis.machine.key.SortCommand;
import io.raftwood.redis.machine.list.ListEdits;
import io.raftwood.redis.machine.list.ListReads;
import io.raftwood.redis.machine.list.QueueCommands;
import io.raftwood.redis.machine.stream.ClaimCommands;
import io.raftwood.redis.machine.stream.PendingCommands;
import io.raftwood.redis.machine.stream.StreamCommands;
import io.raftwood.redis.machine.stream.StreamGroupCommands;
import io.raftwood.redis.machine.stream.StreamInfoCommands;
import io.raftwood.redis.machine.string.BitmapCommands;
import io.raftwood.redis.machine.string.HyperLogLogCommands;
import io.raftwood.redis.machine.string.LcsCommand;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.redis.syntax.RedisSyntax;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random calls with extreme arguments, alone and in transactions: none throws, and none reads what
 * its account does not know. Nothing is contained here, so an exception at apply fails the test.
 * {@code -Draftwood.redis.rounds=N} makes more calls, {@code -Draftwood.redis.seed=N} others.
 */
@Tag("compute")
class RedisMachinePropertyTest {
  private static final long SEED = Long.getLong("raftwood.redis.seed", 20261227);
  private static final int ROUNDS = Integer.getInteger("raftwood.redis.rounds", 40);
  private static final int CALLS_PER_ROUND = 200;

  /** They take no arguments that could be extreme. */
  private static final Set<String> NOT_DRAWN = Set.of("flushall", "flushdb", "randomkey");

  private static final List<CommandSpec> OF_GROUPS =
      Stream.of(
              StreamGroupCommands.ALL,
              StreamInfoCommands.ALL,
              PendingCommands.ALL,
              ClaimCommands.ALL)
          .flatMap(List::stream)
          .toList();

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final ExtremeArguments extreme = new ExtremeArguments(random);
  private final List<Supplier<List<Bytes>>> ordinary =
      new ArrayList<>(
          List.of(
              new RandomCalls(random, RandomCalls.OF_KEYS)::next,
              new RandomCalls(random, RandomCalls.OF_OBJECTS)::next,
              new SortedSetCalls(random)::next));
  private final Set<String> drawn = new HashSet<>(NOT_DRAWN);
  private final List<String> history = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void noCallThrowsOrWorksUnpaid(int level) {
    playRounds(level, ROUNDS);
    assertThat(drawn)
        .containsAll(RedisSyntax.forms().stream().map(CommandSignature::name).toList());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("genericCommands")
  void noGenericCallThrowsOrWorksUnpaid(List<CommandSpec> commands, String template) {
    ordinary.clear();
    ordinary.add(new GenericCalls(random, template)::next);
    playRounds(Feature.GENERIC_COMMANDS.level(), ROUNDS / 5 + 1);
    assertThat(drawn).containsAll(commands.stream().map(spec -> spec.form().name()).toList());
  }

  @Test
  void noNewerCallThrowsOrWorksUnpaid() {
    for (NewerCalls calls : NewerCalls.ALL) {
      ordinary.clear();
      ordinary.add(new GenericCalls(random, calls.template())::next);
      playRounds(FeatureLevel.NEWEST, ROUNDS / 20 + 1);
    }
    assertThat(drawn).contains("delex", "delifeq", "digest", "zrank", "hscan", "xread");
  }

  static List<Arguments> genericCommands() {
    return List.of(
        arguments(named("bitmaps", BitmapCommands.ALL), GenericCalls.OF_BITS),
        arguments(named("HyperLogLogs", HyperLogLogCommands.ALL), GenericCalls.OF_HYPERLOGLOGS),
        arguments(named("streams", StreamCommands.ALL), StreamCalls.OF_STREAMS),
        arguments(named("consumer groups", OF_GROUPS), StreamCalls.OF_GROUPS),
        arguments(named("geo", GeoCommands.ALL), GenericCalls.OF_GEO),
        arguments(named("SORT", SortCommand.ALL), GenericCalls.OF_SORT),
        arguments(named("lists", listCommands()), GenericCalls.OF_LISTS),
        arguments(named("blocking", BlockingCommands.ALL), GenericCalls.OF_BLOCKING),
        arguments(named("LCS", LcsCommand.ALL), GenericCalls.OF_LCS));
  }

  private static List<CommandSpec> listCommands() {
    return Stream.of(QueueCommands.ALL, ListReads.ALL, ListEdits.ALL)
        .flatMap(List::stream)
        .toList();
  }

  private void playRounds(int level, int rounds) {
    for (int round = 0; round < rounds; round++) {
      history.clear();
      try {
        play(level);
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("seed %d, round %d: %s".formatted(SEED, round, history), e);
      }
    }
  }

  private void play(int level) {
    InMemoryRedis redis = new InMemoryRedis(level);
    fill(redis);
    for (int i = 0; i < CALLS_PER_ROUND; i++) {
      RedisCommand command = random.nextInt(10) == 0 ? transaction() : command();
      if (Feature.GENERIC_COMMANDS.isEnabledAt(level) && random.nextInt(4) == 0) {
        assertThat(redis.execute(script(), TestOptions.INLINE)).isCompleted();
      }
      if (Feature.METERED_WORK.isEnabledAt(level)) {
        tryWithinSmallAccount(redis, command, level);
      }
      assertThat(redis.execute(command, TestOptions.INLINE)).isCompleted();
      assertThat(redis.tablet().openReaders()).isZero();
      redis.pass(random.nextInt(20) == 0 ? 1000 : 0);
    }
  }

  /** Small sorted sets are walked; only one of some size has its ranks looked up. */
  private void fill(InMemoryRedis redis) {
    List<String> call = new ArrayList<>(List.of("zadd", "z1"));
    for (int i = random.nextInt(400); i >= 0; i--) {
      call.addAll(List.of(Integer.toString(random.nextInt(5)), "m" + i));
    }
    redis.call(call.toArray(String[]::new));
  }

  private RedisCommand transaction() {
    List<RedisCommand> calls = new ArrayList<>();
    for (int wanted = 1 + random.nextInt(6); calls.size() < wanted; ) {
      Optional.of(command()).filter(call -> !(call instanceof RedisListing)).ifPresent(calls::add);
    }
    history.add("the last " + calls.size() + " together");
    return new RedisTransaction(Map.of(), calls);
  }

  /** A script that makes several calls, also those that the syntax rejects, some with numbers. */
  private RedisCommand script() {
    String script =
        "local replies, at = {}, 1 while ARGV[at] do local n = tonumber(ARGV[at])"
            + " local call = {unpack(ARGV, at + 1, at + n)} at = at + n + 1"
            + " if at % 2 == 0 then for i = 2, n do call[i] = tonumber(call[i]) or call[i] end end"
            + " redis.setresp(2 + n % 2) replies[#replies + 1] = redis.pcall(unpack(call)) end"
            + " return replies";
    List<Bytes> arguments = new ArrayList<>();
    List.of(random.nextInt(5) == 0 ? "eval_ro" : "eval", script, "0")
        .forEach(each -> arguments.add(Bytes.utf8(each)));
    for (int left = 1 + random.nextInt(4); left > 0; left--) {
      List<Bytes> argv = extreme.any(ordinary.get(random.nextInt(ordinary.size())).get());
      history.add("in a script: " + shown(argv));
      arguments.add(Bytes.utf8(Integer.toString(argv.size())));
      arguments.addAll(argv);
    }
    return RedisLimits.callBytes(arguments) > RedisLimits.CALL_BYTES_MAX
        ? script()
        : CommandTable.parse(arguments).orElseThrow();
  }

  /** The next call that the syntax accepts. */
  private RedisCommand command() {
    while (true) {
      List<Bytes> arguments = extreme.any(ordinary.get(random.nextInt(ordinary.size())).get());
      try {
        if (CommandTable.find(arguments).isEmpty()) {
          // An unknown subcommand.
          continue;
        }
        RedisCommand command = CommandTable.parse(arguments).orElseThrow();
        drawn.add(CommandTable.find(arguments).orElseThrow().form().name());
        history.add(shown(arguments));
        return seeded(command);
      } catch (RedisSyntaxException e) {
        assertThat(e.reply().message()).isNotBlank();
      }
    }
  }

  /** The syntax gives these a seed of its own. */
  private RedisCommand seeded(RedisCommand command) {
    if (command instanceof ObjectWrite.PopMembers pop) {
      return new ObjectWrite.PopMembers(pop.key(), pop.count(), random.nextLong());
    }
    return command instanceof ObjectRead.ChooseElements read
        ? new ObjectRead.ChooseElements(
            read.type(), read.key(), read.count(), read.withValues(), random.nextLong())
        : command;
  }

  private static String shown(List<Bytes> arguments) {
    return arguments.stream()
        .limit(10)
        .map(argument ->
            argument.length() > 40 ? "<" + argument.length() + " bytes>" : argument.toUtf8())
        .collect(Collectors.joining(" "));
  }

  /** On a batch that is thrown away; the account often ends in the middle of the command. */
  private void tryWithinSmallAccount(InMemoryRedis redis, RedisCommand command, int level) {
    long limit = 1L << random.nextInt(8, 22);
    WorkAccount account = WorkAccount.of(limit);
    MeteredBatch batch = MeteredBatch.ofCommand(redis.tablet().newBatch(), account);
    long before = redis.tablet().bytesRead();
    boolean stopped = false;
    ApplyContext writes = new ApplyContext(batch, 1, redis.clockMillis(), level);
    QueryContext reads = new QueryContext(batch, redis.clockMillis(), level);
    try {
      if (command instanceof RedisWrite write) {
        new RedisMachine().apply(writes, RedisWriteCodec.encode(write));
      } else if (command instanceof RedisRead read) {
        new RedisMachine().queryWithin(reads, RedisReadCodec.encode(read));
      } else if (command instanceof GenericCommand generic && generic.writes()) {
        new RedisMachine().apply(writes, InvocationCodec.encode(generic.invocation()));
      } else if (command instanceof GenericCommand generic) {
        new RedisMachine().queryWithin(reads, InvocationCodec.encode(generic.invocation()));
      }
    } catch (WorkAccount.ExceededException e) {
      stopped = true;
    }
    assertThat(stopped).isEqualTo(account.spent() > limit);
    assertThat(redis.tablet().bytesRead() - before).isLessThanOrEqualTo(account.spent());
  }
}
