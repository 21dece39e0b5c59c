package io.raftwood.redis.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.fixtures.TotalDecoder;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.redis.Combination;
import io.raftwood.redis.Combination.Kind;
import io.raftwood.redis.Combination.Sum;
import io.raftwood.redis.LexBound;
import io.raftwood.redis.MemberRange;
import io.raftwood.redis.MemberSelection;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.RedisWrite.When;
import io.raftwood.redis.ScoreBound;
import io.raftwood.redis.SortedSetRead;
import io.raftwood.redis.SortedSetWrite;
import io.raftwood.redis.SortedSetWrite.AddReply;
import io.raftwood.redis.SortedSetWrite.PopReply;
import io.raftwood.redis.SortedSetWrite.Scored;
import io.raftwood.redis.SortedSetWrite.Than;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("compute")
class SortedSetCodecTest {
  private static final GoldenFile GOLDEN = GoldenFile.read("redis-1.hex");
  private static final Bytes KEY = Bytes.utf8("k");
  private static final Bytes OTHER = Bytes.utf8("l");
  private static final MemberRange RANKS = new MemberRange.ByRank(0, -1);

  private final SplittableRandom random = new SplittableRandom(35);

  private <T> T one(T[] values) {
    return values[random.nextInt(values.length)];
  }

  private Bytes key() {
    return Bytes.utf8("k" + random.nextInt(99));
  }

  private Bytes member() {
    return Bytes.utf8("m".repeat(random.nextInt(4)));
  }

  private double score() {
    return random.nextInt() / 8.0;
  }

  private <T> List<T> several(Supplier<T> next) {
    List<T> values = new ArrayList<>();
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      values.add(next.get());
    }
    return values;
  }

  private MemberRange range() {
    return switch (random.nextInt(3)) {
      case 0 -> new MemberRange.ByRank(random.nextLong(), random.nextLong());
      case 1 ->
          new MemberRange.ByScore(
              new ScoreBound(score(), random.nextBoolean()),
              new ScoreBound(score(), random.nextBoolean()));
      default -> new MemberRange.ByName(cut(), cut());
    };
  }

  private LexBound cut() {
    return random.nextInt(3) == 0
        ? LexBound.END
        : new LexBound(Optional.of(member()), random.nextBoolean());
  }

  private MemberSelection selection() {
    return new MemberSelection(
        key(), range(), random.nextBoolean(), random.nextLong(), random.nextLong());
  }

  private Combination combination() {
    List<Bytes> keys = several(this::key);
    List<Double> weights =
        random.nextBoolean() ? List.of() : keys.stream().map(key -> score()).toList();
    return new Combination(one(Kind.values()), keys, weights, one(Sum.values()));
  }

  private RedisWrite write() {
    return switch (random.nextInt(5)) {
      case 0 ->
          new SortedSetWrite.Add(
              key(),
              one(When.values()),
              one(Than.values()),
              one(AddReply.values()),
              several(() -> new Scored(score(), member())));
      case 1 -> new SortedSetWrite.RemoveRange(key(), range());
      case 2 ->
          new SortedSetWrite.Pop(
              several(this::key),
              random.nextBoolean(),
              random.nextInt(999),
              one(PopReply.values()));
      case 3 -> new SortedSetWrite.StoreSelection(key(), selection());
      default -> new SortedSetWrite.StoreCombination(key(), combination());
    };
  }

  private RedisRead read() {
    return switch (random.nextInt(6)) {
      case 0 -> new SortedSetRead.Scores(key(), random.nextBoolean(), several(this::member));
      case 1 -> new SortedSetRead.Rank(key(), random.nextBoolean(), member());
      case 2 -> new SortedSetRead.Count(key(), range());
      case 3 -> new SortedSetRead.Select(selection(), random.nextBoolean());
      case 4 -> new SortedSetRead.Combine(combination(), random.nextBoolean());
      default -> new SortedSetRead.CountCommon(several(this::key), random.nextInt(99));
    };
  }

  @Test
  void allIsReadAsWrittenAndInNoOtherLength() {
    new TotalDecoder(RedisWriteCodec::decode, CorruptEntryException.class)
        .reads(this::write, RedisWriteCodec::encode, random);
    new TotalDecoder(RedisReadCodec::decode, MalformedBytesException.class)
        .reads(this::read, RedisReadCodec::encode, random);
  }

  @Test
  void commandsKeepTheirFormat() {
    keeps(
        "add-scored",
        new SortedSetWrite.Add(
            KEY, When.PRESENT, Than.LESS, AddReply.CHANGED, List.of(new Scored(-0.5, OTHER))));
    keeps("remove-range", new SortedSetWrite.RemoveRange(KEY, RANKS));
    keeps("pop-scored", new SortedSetWrite.Pop(List.of(KEY, OTHER), true, 300, PopReply.NAMED));
    keeps(
        "store-selection",
        new SortedSetWrite.StoreSelection(
            KEY,
            new MemberSelection(
                OTHER,
                new MemberRange.ByScore(new ScoreBound(1, true), new ScoreBound(2, false)),
                true,
                1,
                -1)));
    keeps(
        "store-combination",
        new SortedSetWrite.StoreCombination(
            KEY, new Combination(Kind.INTERSECTION, List.of(OTHER), List.of(2.0), Sum.LEAST)));
  }

  private static void keeps(String name, RedisWrite command) {
    assertThat(RedisWriteCodec.encode(command)).as(name).isEqualTo(GOLDEN.get(name));
    assertThat(RedisWriteCodec.decode(GOLDEN.get(name))).isEqualTo(command);
  }

  @Test
  void queriesKeepTheirFormat() {
    keeps("scores", new SortedSetRead.Scores(KEY, true, List.of(OTHER)));
    keeps("rank", new SortedSetRead.Rank(KEY, true, OTHER));
    MemberRange names =
        new MemberRange.ByName(new LexBound(Optional.of(OTHER), true), LexBound.END);
    keeps("count-range", new SortedSetRead.Count(KEY, names));
    keeps("select", new SortedSetRead.Select(new MemberSelection(KEY, RANKS, false, 0, -1), true));
    keeps(
        "combine-scored",
        new SortedSetRead.Combine(
            new Combination(Kind.UNION, List.of(KEY, OTHER), List.of(), Sum.SUM), true));
    keeps("count-common-scored", new SortedSetRead.CountCommon(List.of(KEY), 3));
  }

  private static void keeps(String name, RedisRead query) {
    assertThat(RedisReadCodec.encode(query)).as(name).isEqualTo(GOLDEN.get(name));
    assertThat(RedisReadCodec.decode(GOLDEN.get(name))).isEqualTo(query);
  }

  @Test
  void whatWouldStopEveryNodeIsNotWritten() {
    Bytes longMember = Bytes.wrap(new byte[KvLimits.ELEMENT_BYTES_MAX + 1]);
    for (Scored member : List.of(new Scored(Double.NaN, OTHER), new Scored(1, longMember))) {
      refuses(List.of(member));
    }
    RedisWrite pop = new SortedSetWrite.Pop(List.of(KEY), false, -1, PopReply.PAIRS);
    assertThatIllegalArgumentException().isThrownBy(() -> RedisWriteCodec.encode(pop));
    refuses(List.of());
    refuses(Collections.nCopies(RedisLimits.KEYS_MAX + 1, new Scored(1, OTHER)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Combination(Kind.UNION, List.of(KEY, OTHER), List.of(1.0), Sum.SUM));
  }

  private static void refuses(List<Scored> members) {
    RedisWrite add = new SortedSetWrite.Add(KEY, When.ALWAYS, Than.ANY, AddReply.ADDED, members);
    assertThatIllegalArgumentException().isThrownBy(() -> RedisWriteCodec.encode(add));
  }

  @Test
  void aCommandTellsByItsBytesWhatItRemovesAndItsFirstKey() {
    for (int i = 0; i < 500; i++) {
      RedisWrite command = write();
      Bytes bytes = RedisWriteCodec.encode(command);
      boolean pops = command instanceof SortedSetWrite.Pop;
      assertThat(RedisWriteCodec.removes(bytes))
          .isEqualTo(pops || command instanceof SortedSetWrite.RemoveRange);
      Optional<Bytes> first = pops ? Optional.empty() : Optional.of(command.keys().get(0));
      assertThat(RedisWriteCodec.firstKey(bytes)).isEqualTo(first);
    }
  }
}
