package io.raftwood.redis.codec;

import static io.raftwood.redis.codec.RedisFields.readFlag;
import static io.raftwood.redis.codec.RedisFields.readOne;
import static io.raftwood.redis.codec.RedisFields.writeFlag;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.redis.Combination;
import io.raftwood.redis.Combination.Kind;
import io.raftwood.redis.Combination.Sum;
import io.raftwood.redis.LexBound;
import io.raftwood.redis.MemberRange;
import io.raftwood.redis.MemberSelection;
import io.raftwood.redis.ScoreBound;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The fields that sorted-set commands and queries share; see {@link RedisFields}. */
final class SortedSetFields {
  private static final int BY_RANK = 0;
  private static final int BY_SCORE = 1;
  private static final int BY_NAME = 2;

  private static final int BEFORE = 0;
  private static final int BEHIND = 1;
  private static final int END = 2;

  private static final Kind[] KINDS = Kind.values();
  private static final Sum[] SUMS = Sum.values();

  private SortedSetFields() {}

  static ByteWriter writeRange(ByteWriter writer, MemberRange range) {
    if (range instanceof MemberRange.ByRank ranks) {
      return writer.u8(BY_RANK).u64(ranks.first()).u64(ranks.last());
    }
    if (range instanceof MemberRange.ByScore scores) {
      return writeCut(writeCut(writer.u8(BY_SCORE), scores.from()), scores.to());
    }
    MemberRange.ByName names = (MemberRange.ByName) range;
    return writeCut(writeCut(writer.u8(BY_NAME), names.from()), names.to());
  }

  static MemberRange readRange(ByteReader reader) {
    return switch (reader.count(BY_NAME)) {
      case BY_RANK -> new MemberRange.ByRank(reader.u64(), reader.u64());
      case BY_SCORE -> new MemberRange.ByScore(readScoreCut(reader), readScoreCut(reader));
      default -> new MemberRange.ByName(readNameCut(reader), readNameCut(reader));
    };
  }

  private static ByteWriter writeCut(ByteWriter writer, ScoreBound cut) {
    return RedisFields.writeDouble(writeFlag(writer, cut.behind()), cut.score());
  }

  private static ScoreBound readScoreCut(ByteReader reader) {
    boolean behind = readFlag(reader);
    return new ScoreBound(RedisFields.readDouble(reader), behind);
  }

  private static ByteWriter writeCut(ByteWriter writer, LexBound cut) {
    if (cut.member().isEmpty()) {
      return writer.u8(END);
    }
    return RedisFields.writeElement(writer.u8(cut.behind() ? BEHIND : BEFORE), cut.member().get());
  }

  private static LexBound readNameCut(ByteReader reader) {
    int place = reader.count(END);
    return place == END
        ? LexBound.END
        : new LexBound(Optional.of(RedisFields.readElement(reader)), place == BEHIND);
  }

  static ByteWriter writeSelection(ByteWriter writer, MemberSelection selection) {
    RedisFields.writeKey(writer, selection.key());
    return writeFlag(writeRange(writer, selection.range()), selection.backward())
        .u64(selection.offset())
        .u64(selection.limit());
  }

  static MemberSelection readSelection(ByteReader reader) {
    return new MemberSelection(
        RedisFields.readKey(reader),
        readRange(reader),
        readFlag(reader),
        reader.u64(),
        reader.u64());
  }

  static ByteWriter writeCombination(ByteWriter writer, Combination combination) {
    RedisFields.writeKeys(writer, combination.keys());
    writer.u8(combination.kind().ordinal()).u8(combination.sum().ordinal());
    writeFlag(writer, !combination.weights().isEmpty());
    combination.weights().forEach(weight -> RedisFields.writeDouble(writer, weight));
    return writer;
  }

  static Combination readCombination(ByteReader reader) {
    List<Bytes> keys = RedisFields.readKeys(reader);
    Kind kind = readOne(reader, KINDS);
    Sum sum = readOne(reader, SUMS);
    List<Double> weights = new ArrayList<>();
    if (readFlag(reader)) {
      for (int i = 0; i < keys.size(); i++) {
        weights.add(RedisFields.readDouble(reader));
      }
    }
    return new Combination(kind, keys, weights, sum);
  }

  static ByteWriter writeNumber(ByteWriter writer, long number) {
    RedisFields.require(number >= 0, "number");
    return writer.varint(number);
  }

  /** A number that is not below zero. */
  static long readNumber(ByteReader reader) {
    long number = reader.varint();
    if (number < 0) {
      throw new MalformedBytesException("a number of 64 bits");
    }
    return number;
  }
}
