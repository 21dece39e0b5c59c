package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Random calls in one transaction answer and do what they do one after another. */
class CallsTogetherTest {
  private static final long SEED = 254;
  private static final int TRANSACTIONS = 1_000;
  private static final int CALLS_MAX = 30;

  /** What they choose depends on more than the calls before. */
  private static final Set<String> CHOOSING =
      Set.of("spop", "srandmember", "hrandfield", "zrandmember");

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final RandomCalls calls =
      new RandomCalls(
          random,
          Stream.of(RandomCalls.OF_KEYS, RandomCalls.OF_OBJECTS).flatMap(List::stream).toList());
  private final SortedSetCalls sortedSetCalls = new SortedSetCalls(random);
  private final InMemoryRedis together = new InMemoryRedis();
  private final InMemoryRedis alone = new InMemoryRedis();

  @Test
  void transactionsDoWhatTheirCallsDo() {
    for (int i = 0; i < TRANSACTIONS; i++) {
      long millis = random.nextInt(1000);
      together.pass(millis);
      alone.pass(millis);
      List<RedisCommand> commands = new ArrayList<>();
      for (int more = random.nextInt(CALLS_MAX); more >= 0; more--) {
        commands.add(next());
      }
      List<RedisReply> expected =
          commands.stream()
              .map(one -> alone.execute(one, TestOptions.INLINE).join().value())
              .toList();
      assertThat(
              together
                  .execute(new RedisTransaction(Map.of(), commands), TestOptions.INLINE)
                  .join()
                  .value())
          .as("seed %d transaction %d %s", SEED, i, commands)
          .isEqualTo(new RedisReply.Array(expected));
    }
  }

  private RedisCommand next() {
    while (true) {
      List<Bytes> arguments = random.nextInt(3) == 0 ? sortedSetCalls.next() : calls.next();
      try {
        Optional<RedisCommand> command = CommandTable.parse(arguments);
        if (command.isPresent()
            && !(command.get() instanceof RedisListing)
            && !CHOOSING.contains(arguments.get(0).toUtf8())) {
          return command.get();
        }
      } catch (RedisSyntaxException e) {
        // Another one.
      }
    }
  }
}
