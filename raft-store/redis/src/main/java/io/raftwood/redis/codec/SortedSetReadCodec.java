package io.raftwood.redis.codec;

import static io.raftwood.redis.codec.RedisFields.readFlag;
import static io.raftwood.redis.codec.RedisFields.readKey;
import static io.raftwood.redis.codec.RedisFields.writeFlag;
import static io.raftwood.redis.codec.RedisFields.writeKey;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.redis.SortedSetRead;

/** The part of {@link RedisReadCodec} that is about sorted sets. */
final class SortedSetReadCodec {
  private static final int SCORES = 48;
  private static final int RANK = 49;
  private static final int COUNT = 50;
  private static final int SELECT = 51;
  private static final int COMBINE = 52;
  private static final int COUNT_COMMON = 53;

  private static final SortedSetRead.Handler<ByteWriter> ENCODER = new Encoder();

  private SortedSetReadCodec() {}

  static ByteWriter write(SortedSetRead query) {
    return query.dispatch(ENCODER);
  }

  static SortedSetRead read(ByteReader reader, int tag) {
    return switch (tag) {
      case SCORES ->
          new SortedSetRead.Scores(
              readKey(reader), readFlag(reader), RedisFields.readElements(reader));
      case RANK ->
          new SortedSetRead.Rank(
              readKey(reader), readFlag(reader), RedisFields.readElement(reader));
      case COUNT -> new SortedSetRead.Count(readKey(reader), SortedSetFields.readRange(reader));
      case SELECT ->
          new SortedSetRead.Select(SortedSetFields.readSelection(reader), readFlag(reader));
      case COMBINE ->
          new SortedSetRead.Combine(SortedSetFields.readCombination(reader), readFlag(reader));
      case COUNT_COMMON ->
          new SortedSetRead.CountCommon(
              RedisFields.readKeys(reader), SortedSetFields.readNumber(reader));
      default -> throw new MalformedBytesException("tag " + tag + " is unknown");
    };
  }

  private static final class Encoder implements SortedSetRead.Handler<ByteWriter> {
    private static ByteWriter start(int tag, Bytes key) {
      return writeKey(RedisFields.start(tag, key.length()), key);
    }

    @Override
    public ByteWriter scores(SortedSetRead.Scores query) {
      return RedisFields.writeElements(
          writeFlag(start(SCORES, query.key()), query.inArray()), query.members());
    }

    @Override
    public ByteWriter rank(SortedSetRead.Rank query) {
      return RedisFields.writeElement(
          writeFlag(start(RANK, query.key()), query.backward()), query.member());
    }

    @Override
    public ByteWriter count(SortedSetRead.Count query) {
      return SortedSetFields.writeRange(start(COUNT, query.key()), query.range());
    }

    @Override
    public ByteWriter select(SortedSetRead.Select query) {
      ByteWriter writer = RedisFields.start(SELECT, query.selection().key().length());
      return writeFlag(
          SortedSetFields.writeSelection(writer, query.selection()), query.withScores());
    }

    @Override
    public ByteWriter combine(SortedSetRead.Combine query) {
      ByteWriter writer = RedisFields.start(COMBINE, 0);
      return writeFlag(
          SortedSetFields.writeCombination(writer, query.combination()), query.withScores());
    }

    @Override
    public ByteWriter countCommon(SortedSetRead.CountCommon query) {
      ByteWriter writer = RedisFields.start(COUNT_COMMON, 0);
      return SortedSetFields.writeNumber(
          RedisFields.writeKeys(writer, query.keys()), query.limit());
    }
  }
}
