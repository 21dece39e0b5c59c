package io.raftwood.cli.transfer.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.transfer.redis.RedisKey.Piece;
import io.raftwood.cli.transfer.source.SourceOptions;
import io.raftwood.cli.transfer.state.LeftOutKeys;
import io.raftwood.kv.KvLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.rdb.DumpPayload;
import io.raftwood.redis.syntax.RespCodec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Copies the keys of a running Redis, one step of {@code SCAN} after the other. A key arrives as it
 * was at one moment, or not at all. Methods throw {@link CommandFailedException}. Not thread-safe.
 */
public final class RedisImport {
  private static final int STEP_KEYS = 1000;

  /** The framing bytes of a name in a reply. */
  private static final int NAME_OVERHEAD = 16;

  /** The number of attempts to read a key that keeps changing. */
  private static final int ATTEMPTS = 3;

  /** The memory overhead of an element in this process; Redis may store one in two bytes. */
  private static final int ELEMENT_OVERHEAD = 100;

  private final RedisSource source;
  private final CommandSession session;
  private final RedisPosition position;
  private final TransferProgress pace;
  private final String pattern;
  private final boolean evictionAllowed;
  private final RedisInfo before;
  private final WriteCount writesBefore;
  private final RedisHeadroom headroom;
  private final RedisReads reads;
  private final KeyDestination destination;

  /** The previous step's keys, which SCAN repeats when Redis shrinks its hash table. */
  private Set<RedisReply> lastStep = Set.of();

  /** The size of the longest name so far, or an initial guess. */
  private int nameBytes = 64;

  public RedisImport(
      RedisSource source,
      CommandSession session,
      KeyDestination destination,
      TransferProgress pace,
      SourceOptions from) {
    this.source = source;
    this.session = session;
    this.position = destination.position;
    this.pace = pace;
    this.pattern = from.pattern();
    this.evictionAllowed = from.allowsEviction();
    this.before = new RedisInfo(source);
    this.writesBefore = WriteCount.ask(source, before);
    this.headroom = new RedisHeadroom(source, before, evictionAllowed);
    this.reads = new RedisReads(source, headroom, position);
    this.destination = destination;
  }

  /** Imports everything after the saved position; returns descriptions of what is missing. */
  public List<String> run() {
    if (before.isInCluster()) {
      // Otherwise a replica redirects reads to its master.
      source.ask("READONLY");
    }
    copyAll();
    RedisInfo after;
    WriteCount writes;
    try {
      after = new RedisInfo(source);
      writes = WriteCount.ask(source, after);
    } catch (CommandFailedException e) {
      throw destination.incomplete(e);
    }
    position.end();
    List<String> gaps = new ArrayList<>(position.gaps());
    gaps.addAll(after.gaps(position.choice()));
    if (position.sawWrites(writes)) {
      gaps.add(
          "changes: Redis was written to during the import. Stop its writers, and import"
              + " again with --overwrite; --verify then lists the keys that were deleted");
    }
    if (before.hasOtherTime() && before.hasExpiringKeys()) {
      gaps.add("the right expiries: " + RedisInfo.OTHER_TIME);
    }
    if (position.evicted(after) > 0) {
      String lost =
          "up to " + LeftOutKeys.counted(position.evicted(after)) + " that Redis evicted meanwhile";
      if (evictionAllowed) {
        pace.end();
        session.warn("raftwood: warning: the copy lacks " + lost);
      } else {
        gaps.add(lost);
      }
    }
    return gaps;
  }

  /** The texts of the source's libraries; tells {@code warn} if it cannot read them. */
  public List<Bytes> libraries(Consumer<String> warn) {
    if (!before.hasLibraries()) {
      return List.of();
    }
    RedisReply dump = headroom.ask("FUNCTION", "DUMP");
    try {
      if (dump instanceof RedisReply.Error error) {
        throw new RedisSyntaxException(error);
      }
      return DumpPayload.libraries(source.bytes(dump), bytes -> {});
    } catch (RedisSyntaxException e) {
      warn.accept(PrintableBytes.escaped("functions are not imported: " + e.reply().line()));
      return List.of();
    }
  }

  private void copyAll() {
    destination.eachDatabase(
        new RedisPosition.Source(
            source.address().toString(),
            before.databases(),
            before.runId(),
            writesBefore.text(),
            before.evictedKeys()),
        pattern,
        pace,
        this::copyDatabase);
  }

  private void copyDatabase() {
    source.select(position.choice().sourceOf(position.database()));
    lastStep = Set.of();
    copyWaiting();
    while (position.cursor().isPresent()) {
      scan(position.cursor().get());
      copyWaiting();
    }
  }

  private void scan(String cursor) {
    headroom.measure();
    long count = Math.max(1, Math.min(STEP_KEYS, headroom.budget() / (nameBytes + NAME_OVERHEAD)));
    List<RedisReply> step =
        source.parts(headroom.ask("SCAN", cursor, "MATCH", pattern, "COUNT", count));
    Set<RedisReply> shown = new LinkedHashSet<>(source.parts(step.get(1)));
    List<Bytes> names = new ArrayList<>();
    for (RedisReply reply : shown) {
      if (reply.equals(RespCodec.TOO_LONG)) {
        position.leftOut(Bytes.EMPTY, "the name is too long even to be shown");
      } else if (!lastStep.contains(reply)) {
        names.add(source.bytes(reply));
      }
    }
    lastStep = shown;
    nameBytes = names.stream().mapToInt(Bytes::length).reduce(nameBytes, Math::max);
    position.scanned(source.text(step.get(0)), names);
    names.stream()
        .filter(name -> name.isEmpty() || name.length() > KvLimits.KEY_BYTES_MAX)
        .forEach(name -> position.leftOut(name, "the name is empty or too long"));
  }

  private void copyWaiting() {
    int keys = position.waiting().size();
    destination.skipPresent(() -> {});
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      copy(reads.look(position.waiting()));
    }
    position
        .waiting()
        .forEach(name -> position.leftOut(name, "the key changed each time that it was read"));
    position.save();
    pace.passed("importing", 0, keys);
  }

  private void copy(List<RedisKey> keys) {
    List<RedisKey> together = new ArrayList<>();
    long bytes = 0;
    for (RedisKey key : keys.stream().filter(one -> !one.isLarge()).toList()) {
      together.add(key);
      bytes += key.bytes() + key.elements() * ELEMENT_OVERHEAD;
      if (bytes >= RedisKey.PIPELINE_BYTES) {
        copyTogether(together);
        together.clear();
        bytes = 0;
      }
    }
    copyTogether(together);
    for (RedisKey key : keys.stream().filter(RedisKey::isLarge).toList()) {
      if (key.type().isPresent()) {
        copyInPieces(key);
      } else {
        write(reads.inRanges(key).stream().toList());
      }
    }
  }

  private void copyTogether(List<RedisKey> keys) {
    List<Piece> pieces = reads.first(keys);
    write(pieces.stream().filter(Piece::isLast).toList());
    pieces.stream().filter(piece -> !piece.isLast()).map(Piece::key).forEach(this::copyInPieces);
  }

  private void write(List<Piece> whole) {
    if (!whole.isEmpty()) {
      begin(whole.stream().map(Piece::key).toList());
      send(whole);
      written(whole);
    }
  }

  private void copyInPieces(RedisKey key) {
    Optional<Piece> piece =
        reads.watch(key) ? reads.at(key, RedisReads.FIRST_CURSOR) : Optional.empty();
    if (piece.isEmpty()) {
      reads.endWatch();
      return;
    }
    begin(List.of(key));
    while (piece.isPresent() && !piece.get().isLast()) {
      send(List.of(piece.get()));
      piece = reads.at(key, piece.get().cursor());
    }
    if (reads.endWatch() && piece.isPresent()) {
      send(List.of(piece.get()));
      written(List.of(piece.get()));
    } else {
      destination.abandon(key.name());
    }
  }

  private void begin(List<RedisKey> keys) {
    destination.begin(
        keys.stream().filter(key -> key.type().isEmpty()).map(RedisKey::name).toList(),
        keys.stream().filter(key -> key.type().isPresent()).map(RedisKey::name).toList());
  }

  private void written(List<Piece> pieces) {
    position.written(
        pieces.stream()
            .collect(Collectors.toMap(piece -> piece.key().name(), Piece::expiryMillis)));
  }

  private void send(List<Piece> pieces) {
    destination.send(sink -> pieces.forEach(piece -> piece.giveTo(sink, position.database())));
    pace.passed("importing", pieces.stream().mapToLong(Piece::bytes).sum(), 0);
  }
}
