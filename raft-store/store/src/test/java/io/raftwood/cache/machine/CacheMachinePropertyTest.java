package io.raftwood.cache.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheCommand;
import io.raftwood.cache.CacheCommandCodec;
import io.raftwood.cache.CacheId;
import io.raftwood.cache.CacheLimits;
import io.raftwood.cache.CacheQuery;
import io.raftwood.cache.CacheQueryCodec;
import io.raftwood.cache.CacheResultCodec;
import io.raftwood.cache.WritePosition;
import io.raftwood.fixtures.ExtremeValues;
import io.raftwood.fixtures.MeteredGroup;
import io.raftwood.fixtures.MeteredGroup.Request;
import io.raftwood.raft.Family;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever the codecs take, the machine carries out: without an exception, within its bound. The
 * cache has no part in transactions.
 */
class CacheMachinePropertyTest {
  private static final int ROWS_PER_RECORD = 16;

  /** Keys, and fields of one hash: a request that walks over all of them breaks its bound. */
  private static final int BALLAST = 500;

  /** What the smallest record counts for the budget. */
  private static final long RECORD_BYTES_MIN = CacheStats.bytesOfPlain(1, 1);

  private final MeteredGroup group =
      new MeteredGroup(List.of(new CacheMachine(new CacheActivity())), ROWS_PER_RECORD);
  private ExtremeValues values;
  private long revision;

  @ParameterizedTest
  @MethodSource(ExtremeValues.SEEDS)
  void extremeRequestsStayWithinTheirBounds(long seed) {
    draw(new ExtremeValues(seed, CacheLimits.NAME_BYTES_MAX));
    for (int i = 0; i < BALLAST; i++) {
      Bytes name = Bytes.utf8("ballast-" + i);
      run(new CacheCommand.Put(CacheId.key(name), name, 0));
      run(new CacheCommand.Put(CacheId.field(Bytes.utf8("a"), name), name, 0));
    }
    group.atEachLevel(500, this::round);
  }

  @ParameterizedTest
  @MethodSource(ExtremeValues.SEEDS)
  void soDoTheLongestValues(long seed) {
    draw(new ExtremeValues(seed, CacheLimits.VALUE_BYTES_MAX));
    group.atEachLevel(30, this::round);
  }

  private void draw(ExtremeValues drawn) {
    values = drawn;
    values.use(
        CacheId.class,
        () -> new CacheId(values.oneIn(2) ? Bytes.EMPTY : values.bytes(), values.bytes()));
    values.use(
        WritePosition.class,
        () -> new WritePosition(values.oneIn(4) ? values.number() : revision - values.number(), 0));
  }

  private void round() {
    CacheCommand command = values.accepted(CacheCommand.class, CacheCommandCodec::encode);
    // A tiny budget leaves nothing that the next commands could meet.
    if (!(command instanceof CacheCommand.SetBudget budget && budget.bytes() < 1000)
        || values.oneIn(20)) {
      run(command);
    }
    CacheQuery query = values.accepted(CacheQuery.class, CacheQueryCodec::encode);
    group
        .run(Request.query(query, Family.CACHE.id(), CacheQueryCodec.encode(query), 1))
        .ifPresent(CacheResultCodec::decode);
  }

  private void run(CacheCommand command) {
    revision++;
    Bytes payload = CacheCommandCodec.encode(command);
    group
        .run(Request.command(command, Family.CACHE.id(), payload, records(command, payload)))
        .ifPresent(CacheResultCodec::decode);
  }

  /** A write evicts what it needs room for, and what a lowered budget has no room for. */
  private long records(CacheCommand command, Bytes payload) {
    if (command instanceof CacheCommand.Purge purge) {
      return 1L + purge.limit();
    }
    if (command instanceof CacheCommand.Clear clear) {
      return 1L + clear.limit();
    }
    if (command instanceof CacheCommand.Evict evict) {
      return 1L + evict.removed().size() + evict.kept().size();
    }
    CacheStats figures = CacheStats.read(group.view());
    long needed =
        command instanceof CacheCommand.Append ? CacheLimits.VALUE_BYTES_MAX : payload.length();
    long missing = figures.bytes() + needed + 1000 - figures.budget();
    return 1 + Math.max(0, missing) / RECORD_BYTES_MIN;
  }
}
