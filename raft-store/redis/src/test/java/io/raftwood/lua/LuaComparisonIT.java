package io.raftwood.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.RedisServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Programs have the outcomes that they have in Redis 7.0. {@code -Draftwood.lua.programs=1000000}
 * makes more of them, {@code -Draftwood.lua.seed=N} others.
 */
class LuaComparisonIT {
  private static final int PROGRAMS = Integer.getInteger("raftwood.lua.programs", 4_000);
  private static final long SEED = Long.getLong("raftwood.lua.seed", 1);
  private static final int SHARE = PROGRAMS / (RandomPrograms.TOPICS.size() + 1);
  private static final int BATCH = 20;
  private static final int SHOWN = 8;
  private static final Pattern NEGATED_ZERO = Pattern.compile("- ?\\(*0(?![.\\w])");

  private static RedisServer redis;
  private static String sha;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    Optional<Path> program = RedisServer.program();
    assumeTrue(program.isPresent(), "Redis is not installed");
    redis = RedisServer.start(program.get(), directory);
    sha = text(redis.call(List.of(command(Stream.of("SCRIPT", "LOAD", Programs.SHOW)))).get(0));
  }

  @AfterAll
  static void stop() throws IOException {
    if (redis != null) {
      redis.close();
    }
  }

  static List<String> topics() {
    return RandomPrograms.TOPICS;
  }

  @ParameterizedTest
  @MethodSource("topics")
  void randomProgramsEndAsInRedis(String topic) throws IOException {
    RandomPrograms programs = new RandomPrograms(SEED);
    compare(SHARE, () -> List.of(programs.next(topic)));
  }

  @Test
  void damagedProgramsAreRefusedAsInRedis() throws IOException {
    RandomPrograms programs = new RandomPrograms(SEED);
    compare(SHARE, () -> List.of(programs.damaged(), "compile"));
  }

  @Test
  void goldenProgramsEndAsInRedis() throws IOException {
    List<GoldenPrograms.Program> golden = GoldenPrograms.read(GoldenPrograms.AS_IN_REDIS);
    Iterator<GoldenPrograms.Program> programs = golden.iterator();
    compare(golden.size(), () -> List.of(programs.next().source()));
  }

  private static void compare(int count, Supplier<List<String>> cases) throws IOException {
    List<String> differences = new ArrayList<>();
    for (int done = 0; done < count; done += BATCH) {
      List<List<String>> batch =
          Stream.generate(cases).limit(Math.min(BATCH, count - done)).toList();
      // Ours come first: a program without an end fails here, where it would hang Redis.
      List<String> ours = batch.stream().map(c -> Programs.show(c, Budget.standard())).toList();
      List<RedisReply> theirs = redis.call(batch.stream().map(LuaComparisonIT::eval).toList());
      for (int i = 0; i < batch.size(); i++) {
        if (!isSame(batch.get(i).get(0), ours.get(i), text(theirs.get(i)))) {
          differences.add(
              "\n%s\nhere:  %s\nRedis: %s\n"
                  .formatted(batch.get(i).get(0), ours.get(i), text(theirs.get(i))));
        }
      }
    }
    assertThat(differences.stream().sorted(Comparator.comparing(String::length)).limit(SHOWN))
        .as("the shortest of %d differences, seed %d", differences.size(), SEED)
        .isEmpty();
  }

  /** In Redis the constants 0 and -0 of one function are one, with the sign of the first. */
  private static boolean isSame(String source, String ours, String theirs) {
    return ours.equals(theirs)
        || NEGATED_ZERO.matcher(source).find()
            && ours.replaceAll("-0\\b", "0").equals(theirs.replaceAll("-0\\b", "0"));
  }

  private static List<Bytes> eval(List<String> arguments) {
    return command(Stream.concat(Stream.of("EVALSHA", sha, "0"), arguments.stream()));
  }

  private static List<Bytes> command(Stream<String> arguments) {
    return arguments.map(Bytes::utf8).toList();
  }

  private static String text(RedisReply reply) {
    return reply instanceof RedisReply.Bulk bulk ? bulk.value().toUtf8() : reply.toString();
  }
}
