package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.StrictNumbers;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.Arguments;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random calls, answered as Redis 7.0 answers them, and {@link NewerCalls} as Redis 8 or Valkey 9
 * do. {@code -Draftwood.redis.calls=1000000} makes more of them, {@code -Draftwood.redis.seed=N}
 * others. A difference is shown by the fewest calls that lead to it.
 */
class RedisComparisonIT {
  private static final int CALLS = Integer.getInteger("raftwood.redis.calls", 8_000);
  private static final long SEED = Long.getLong("raftwood.redis.seed", 20261222);

  /** After so many calls both begin anew, which keeps a difference short. */
  private static final int CALLS_PER_ROUND = 200;

  private static final int SHOWN = 5;

  /** How long a round may take here and there: times that count from now differ by as much. */
  private static final long MILLIS_APART = 60_000;

  private static final Set<String> LATE_WORDS =
      Set.of(
          "getex",
          "hscan",
          "sscan",
          "zscan",
          "setrange",
          "spop",
          "zunion",
          "zinter",
          "zdiff",
          "zintercard",
          "zunionstore",
          "zinterstore",
          "zdiffstore");

  private static final Set<String> CHOOSING = Set.of("hrandfield", "srandmember", "zrandmember");
  private static final Set<String> PAIRED = Set.of("hgetall", "hscan", "zscan");
  private static final Set<String> UNORDERED =
      Set.of("keys", "hgetall", "hkeys", "hvals", "smembers", "sinter", "sunion", "sdiff", "spop");

  private static final Pattern SEARCH = Pattern.compile("(?i)geo(radius|search).*");
  private static final RedisReply NONE = new RedisReply.Array(List.of());

  /** Redis has other errors in scripts for subcommands of OBJECT. */
  private static final Set<String> NOT_IN_SCRIPTS = Set.of("object");

  @TempDir Path directory;
  private boolean inScripts;
  private Optional<Path> program = RedisServer.program();
  private boolean newer;

  /** Whether the calls bring their own extreme arguments, and have neither sums nor times. */
  private boolean exact;

  @Test
  void answersAboutStringsAsRedisDoes() throws IOException {
    compare(new RandomCalls(new SplittableRandom(SEED), RandomCalls.OF_KEYS)::next);
  }

  @Test
  void answersAboutHashesAndSetsAsRedisDoes() throws IOException {
    compare(new RandomCalls(new SplittableRandom(SEED), RandomCalls.OF_OBJECTS)::next);
  }

  @Test
  void answersAboutSortedSetsAsRedisDoes() throws IOException {
    compare(new SortedSetCalls(new SplittableRandom(SEED))::next);
  }

  @Test
  void answersAboutLargeCollectionsAsRedisDoes() throws IOException {
    exact = true;
    LargeCalls calls = new LargeCalls(new SplittableRandom(SEED));
    Supplier<Stream<List<Bytes>>> round =
        () -> Stream.concat(calls.data().stream(), Stream.generate(calls::next));
    Deque<List<Bytes>> left = new ArrayDeque<>();
    compare(
        () -> {
          if (left.isEmpty()) {
            round.get().limit(CALLS_PER_ROUND).forEach(left::add);
          }
          return left.remove();
        },
        CALLS / 20);
  }

  @Test
  void answersThroughScriptsAsRedisDoes() throws IOException {
    SplittableRandom random = new SplittableRandom(SEED);
    List<Supplier<List<Bytes>>> kinds =
        List.of(
            new RandomCalls(random, RandomCalls.OF_KEYS)::next,
            new RandomCalls(random, RandomCalls.OF_OBJECTS)::next,
            new SortedSetCalls(random)::next);
    inScripts = true;
    for (Supplier<List<Bytes>> kind : kinds) {
      compare(kind, CALLS / kinds.size());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repliesGenericCommandsAsRedisDoes(boolean throughScripts) throws IOException {
    inScripts = throughScripts;
    exact = true;
    for (String template : GenericCalls.ALL) {
      compare(
          new GenericCalls(new SplittableRandom(SEED), template)::next,
          CALLS / (throughScripts ? 30 : 5));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repliesAboutStreamsAsRedisDoes(boolean throughScripts) throws IOException {
    inScripts = throughScripts;
    exact = true;
    for (String template : List.of(StreamCalls.OF_STREAMS, StreamCalls.OF_GROUPS)) {
      compare(
          new GenericCalls(new SplittableRandom(SEED), template)::next,
          CALLS / (throughScripts ? 20 : 2));
    }
  }

  @Test
  void answersInSeveralDatabasesAsRedisDoes() throws IOException {
    compare(new DatabaseCalls(new SplittableRandom(SEED))::next, CALLS / 2);
  }

  @Test
  void repliesAsNewerServersDo() {
    newer = true;
    exact = true;
    assertAll(NewerCalls.ALL.stream().map(calls -> () -> compareNewer(calls)));
  }

  private void compareNewer(NewerCalls calls) throws IOException {
    program = RedisServer.program(calls.server());
    GenericCalls random = new GenericCalls(new SplittableRandom(SEED), calls.template());
    int count = CALLS / NewerCalls.ALL.size();
    inScripts = false;
    compare(random::next, count);
    inScripts = true;
    compare(random::next, count / 5);
    System.out.printf("%s: %d calls as in %s%n", calls.name(), count + count / 5, calls.server());
  }

  private static List<Bytes> arguments(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }

  /** {@code call} as it is sent. */
  private List<Bytes> sent(List<Bytes> call) {
    return inScripts && !NOT_IN_SCRIPTS.contains(call.get(0).toUtf8())
        ? Stream.concat(
                Stream.of("eval", "return redis.pcall(unpack(ARGV))", "0").map(Bytes::utf8),
                call.stream())
            .toList()
        : call;
  }

  private void compare(Supplier<List<Bytes>> ordinary) throws IOException {
    compare(ordinary, CALLS);
  }

  private void compare(Supplier<List<Bytes>> ordinary, int count) throws IOException {
    ExtremeArguments extreme = new ExtremeArguments(new SplittableRandom(SEED));
    Supplier<List<Bytes>> random = exact ? ordinary : () -> extreme.comparable(ordinary.get());
    assumeTrue(program.isPresent(), "Redis is not installed");
    List<Difference> differences = new ArrayList<>();
    try (RedisServer redis = RedisServer.start(program.get(), directory)) {
      for (int done = 0; done < count && differences.size() < SHOWN; done += CALLS_PER_ROUND) {
        List<List<Bytes>> calls = Stream.generate(random).limit(CALLS_PER_ROUND).toList();
        Optional<Difference> found = difference(redis, calls);
        if (found.isPresent()) {
          differences.add(shortest(redis, found.get()));
        }
      }
    }
    assertThat(differences).as("seed " + SEED).isEmpty();
  }

  /** Calls of which the last one is answered differently. */
  private record Difference(List<List<Bytes>> calls, RedisReply ours, RedisReply theirs) {
    @Override
    public String toString() {
      StringBuilder text = new StringBuilder();
      for (List<Bytes> call : calls) {
        text.append('\n');
        call.forEach(argument -> text.append('"').append(argument.toUtf8()).append("\" "));
      }
      return text + "\nhere:  " + ours + "\nRedis: " + theirs;
    }
  }

  private Optional<Difference> difference(RedisServer redis, List<List<Bytes>> calls)
      throws IOException {
    redis.call(List.of(arguments("flushall"), arguments("select 0")));
    List<RedisReply> theirs = redis.call(calls.stream().map(this::sent).toList());
    InMemoryRedis ours = new InMemoryRedis();
    ours.pass(System.currentTimeMillis() - ours.clockMillis());
    int database = 0;
    for (int i = 0; i < calls.size(); i++) {
      List<Bytes> call = calls.get(i);
      if (call.get(0).toUtf8().equals("select")) {
        // The port's business, and what this test does for it.
        database = theirs.get(i).equals(RedisReply.OK) ? Arguments.database(call.get(1)) : database;
        continue;
      }
      RedisReply here = comparable(call, ours.callIn(database, sent(call)));
      RedisReply there = comparable(call, theirs.get(i));
      int selected = database;
      boolean same =
          exact
              ? isSameOrDistance(call, here, there)
              : here.equals(there)
                  || isSameTime(here, there)
                  || adoptsSum(more -> ours.callIn(selected, more), call, here, there);
      if (!same
          && !isEarlier(call, here, there)
          && !isLeastRank(call, here)
          && !isLastEntry(call, here, there)) {
        return Optional.of(new Difference(List.copyOf(calls.subList(0, i + 1)), here, there));
      }
    }
    return Optional.empty();
  }

  /** Leaves out one call after another, as long as there still is a difference. */
  private Difference shortest(RedisServer redis, Difference found) throws IOException {
    Difference shortest = found;
    for (int at = found.calls().size() - 1; at >= 0; at--) {
      if (at < shortest.calls().size()) {
        List<List<Bytes>> fewer = new ArrayList<>(shortest.calls());
        fewer.remove(at);
        shortest = difference(redis, fewer).orElse(shortest);
      }
    }
    return shortest;
  }

  /** Times are the only large numbers that are not in the calls themselves. */
  private static boolean isSameTime(RedisReply here, RedisReply there) {
    return here instanceof RedisReply.Number ours
        && there instanceof RedisReply.Number theirs
        && Math.min(ours.number(), theirs.number()) > 1_000_000_000L
        && Math.abs(ours.number() - theirs.number()) <= MILLIS_APART;
  }

  /**
   * Redis adds in {@code long double} and Raftwood in decimal. If two sums differ by that rounding
   * and ours was stored, it is replaced by theirs, so that all later replies have to be equal.
   */
  private static boolean adoptsSum(
      Function<List<Bytes>, RedisReply> ours, List<Bytes> call, RedisReply here, RedisReply there) {
    String name = call.get(0).toUtf8();
    if (!name.endsWith("incrbyfloat") || !isSameSum(here, there)) {
      return false;
    }
    Bytes key = call.get(1);
    if (name.equals("incrbyfloat")) {
      return here.equals(
          ours.apply(
              List.of(
                  Bytes.utf8("set"), key, value(there), Bytes.utf8("keepttl"), Bytes.utf8("get"))));
    }
    return here.equals(ours.apply(List.of(Bytes.utf8("hget"), key, call.get(2))))
        && ours.apply(List.of(Bytes.utf8("hset"), key, call.get(2), value(there)))
            .equals(new RedisReply.Number(0));
  }

  private static boolean isSameSum(RedisReply here, RedisReply there) {
    Optional<BigDecimal> ours = StrictNumbers.decimal(value(here));
    Optional<BigDecimal> theirs = StrictNumbers.decimal(value(there));
    return ours.isPresent()
        && theirs.isPresent()
        && ours.get().subtract(theirs.get()).abs().doubleValue()
            < Math.min(1, 1e-12 + theirs.get().abs().doubleValue() * 1e-18);
  }

  /** The last digits of a stored distance depend on the C library's trigonometry. */
  private static boolean isSameOrDistance(List<Bytes> call, RedisReply here, RedisReply there) {
    if (here instanceof RedisReply.Array ours && there instanceof RedisReply.Array theirs) {
      List<RedisReply> parts = theirs.replies();
      return ours.replies().size() == parts.size()
          && IntStream.range(0, parts.size())
              .allMatch(i -> isSameOrDistance(call, ours.replies().get(i), parts.get(i)));
    }
    double ours = RedisDoubles.number(value(here)).orElse(Double.NaN);
    double theirs = RedisDoubles.number(value(there)).orElse(Double.NaN);
    return here.equals(there)
        || (call.get(0).toUtf8().equals("zrange")
            && Math.abs(ours - theirs) < Math.min(0.5, ours * 1e-12));
  }

  private static Bytes value(RedisReply reply) {
    return reply instanceof RedisReply.Bulk bulk ? bulk.value() : Bytes.EMPTY;
  }

  /**
   * Where the key is absent or no string, Redis does not look at the words behind it; here all
   * words are looked at first.
   */
  private static boolean isEarlier(List<Bytes> call, RedisReply here, RedisReply there) {
    String name = call.get(0).toUtf8();
    List<RedisReply> early = List.of(RedisErrors.WRONG_TYPE, RedisReply.NIL, NONE, RedisReply.OK);
    // A number below zero is a cursor there, so it looks at the words behind it.
    boolean otherError = name.endsWith("scan") && there instanceof RedisReply.Error;
    return here instanceof RedisReply.Error
        && LATE_WORDS.contains(name)
        && (otherError || early.contains(there));
  }

  /** Redis 7.0 negates that rank of {@code LPOS}, which overflows; here it is refused. */
  private static boolean isLeastRank(List<Bytes> call, RedisReply here) {
    return call.get(0).toUtf8().equals("lpos")
        && Collections.indexOfSubList(call, arguments("rank " + Long.MIN_VALUE)) >= 0
        && here instanceof RedisReply.Error error
        && error.message().contains("value is out of range");
  }

  /**
   * Redis 7.0 lacks the ID {@code +}, which {@code XREAD} accepts and {@code XREADGROUP} rejects
   * with an error of its own. Both are compared with newer servers.
   */
  private boolean isLastEntry(List<Bytes> call, RedisReply here, RedisReply there) {
    String name = call.get(0).toUtf8();
    boolean rejected =
        here instanceof RedisReply.Error ours
            && ours.message().startsWith("The + ID is meaningless");
    return !newer
        && (name.equals("xread") || (name.equals("xreadgroup") && rejected))
        && call.contains(Bytes.utf8("+"))
        && there instanceof RedisReply.Error error
        && error.message().startsWith("Invalid stream ID");
  }

  /** Redis has orders of its own, chooses others, and its cursors are other numbers. */
  private RedisReply comparable(List<Bytes> call, RedisReply response) {
    String name = call.get(0).toUtf8();
    RedisReply reply = FirstProtocol.of(response);
    if (call.size() > 1 && call.get(1).startsWith(NewerCalls.ORDERED)) {
      return reply;
    }
    if (name.matches("hp?ttl") && reply instanceof RedisReply.Array times) {
      return NewerCalls.rounded(name, times);
    }
    return normalized(call, name, reply);
  }

  private RedisReply normalized(List<Bytes> call, String name, RedisReply reply) {
    if (newer && reply instanceof RedisReply.Error error) {
      // Valkey leaves that name out.
      return new RedisReply.Error(error.code(), error.message().replace("Redis ", ""));
    }
    if (name.endsWith("scan") && reply instanceof RedisReply.Array step) {
      assertThat(step.replies()).hasSize(2);
      return call.contains(Bytes.utf8("1000"))
          ? ordered(call.contains(Bytes.utf8("novalues")) ? "hkeys" : name, step.replies().get(1))
          : RedisReply.OK;
    }
    if (name.equals("object") && reply instanceof RedisReply.Bulk) {
      // How a value lies in memory is nobody else's matter.
      return RedisReply.OK;
    }
    if (name.startsWith("x")) {
      return StreamCalls.comparable(name, newer ? StreamCalls.withoutNewerFields(reply) : reply);
    }
    return comparableElements(call, reply);
  }

  private static RedisReply comparableElements(List<Bytes> call, RedisReply reply) {
    String name = call.get(0).toUtf8();
    if (CHOOSING.contains(name)) {
      return reply instanceof RedisReply.Array chosen
          ? new RedisReply.Number(chosen.replies().size())
          : reply instanceof RedisReply.Bulk ? RedisReply.OK : reply;
    }
    if (SEARCH.matcher(name).matches()) {
      return comparableMatches(call, reply);
    }
    return UNORDERED.contains(name) ? ordered(name, reply) : reply;
  }

  /** Without sorting the order is open, and with ANY also which members are found. */
  private static RedisReply comparableMatches(List<Bytes> call, RedisReply reply) {
    List<String> arguments = call.stream().map(Arguments::lower).toList();
    if (arguments.contains("any") && reply instanceof RedisReply.Array found) {
      return new RedisReply.Number(found.replies().size());
    }
    return Stream.of("asc", "desc", "count").anyMatch(arguments::contains) ? reply : sorted(reply);
  }

  /** The parts in a known order, a name together with its value. */
  private static RedisReply ordered(String name, RedisReply reply) {
    if (!PAIRED.contains(name) || !(reply instanceof RedisReply.Array array)) {
      return sorted(reply);
    }
    List<RedisReply> pairs = new ArrayList<>();
    for (int i = 0; i < array.replies().size(); i += 2) {
      pairs.add(new RedisReply.Array(array.replies().subList(i, i + 2)));
    }
    return sorted(new RedisReply.Array(pairs));
  }

  private static RedisReply sorted(RedisReply keys) {
    return keys instanceof RedisReply.Array array
        ? new RedisReply.Array(
            array.replies().stream().sorted(Comparator.comparing(RedisReply::toString)).toList())
        : keys;
  }
}
