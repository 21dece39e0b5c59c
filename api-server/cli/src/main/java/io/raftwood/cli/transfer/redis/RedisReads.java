package io.raftwood.cli.transfer.redis;

import static io.raftwood.redis.syntax.RespCodec.command;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.transfer.redis.RedisKey.Piece;
import io.raftwood.document.JsonParser;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.ListIndex;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.rdb.RdbKey;
import io.raftwood.redis.syntax.RespCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads keys of a Redis, many in each pipeline. A key that is missing from a result was reported to
 * the position as gone or left out; or else it has changed between two calls, and still waits
 * there. Methods throw {@link io.raftwood.cli.command.CommandFailedException}. Not thread-safe.
 */
final class RedisReads {
  /** The cursor that starts a scan, and that Redis returns at its end. */
  static final String FIRST_CURSOR = "0";

  private static final long NO_EXPIRY = -1;
  private static final long ABSENT = -2;

  /** The assumed size of an element if {@code MEMORY USAGE} is unavailable. */
  private static final int ELEMENT_BYTES = 16 << 10;

  /** How much a key's TTL may decrease during a read and still count as unchanged. */
  private static final int READ_MILLIS_MAX = 100;

  private static final String LONG_VALUE = "a value or element is too long";

  private final RedisSource source;
  private final RedisHeadroom headroom;
  private final RedisPosition position;

  private final boolean saysMoments;
  private final boolean fieldsExpire;
  private boolean refusesMulti;

  /** The read state of the watched stream. */
  private Optional<RedisStreamReads> stream = Optional.empty();

  RedisReads(RedisSource source, RedisHeadroom headroom, RedisPosition position) {
    this.source = source;
    this.headroom = headroom;
    this.position = position;

    this.saysMoments = source.knows("PEXPIRETIME");
    this.fieldsExpire = source.knows("HPEXPIRETIME");
  }

  /** Fetches the types and sizes of {@code names}. */
  List<RedisKey> look(List<Bytes> names) {
    Map<Bytes, Optional<ObjectType>> types = types(names);
    List<List<Bytes>> calls = new ArrayList<>();
    types.forEach((name, type) -> {
      calls.add(command(type.map(ObjectType::sizeCommand).orElse("STRLEN"), name));
      if (type.isPresent()) {
        calls.add(command("MEMORY", "USAGE", name, "SAMPLES", RedisKey.PIECE_ELEMENTS));
      }
    });
    Iterator<RedisReply> replies = headroom.pipeline(calls);
    List<RedisKey> keys = new ArrayList<>();
    types.forEach((name, type) -> {
      RedisReply size = replies.next();
      RedisReply memory = type.isPresent() ? replies.next() : size;
      if (isRefused(name, size)) {
        return;
      }
      long count = source.number(size);
      long bytes = memory instanceof RedisReply.Number said ? said.number() : count * ELEMENT_BYTES;
      if (type.isEmpty() && bytes > KvLimits.FIRST_VALUE_BYTES_MAX) {
        position.leftOut(name, LONG_VALUE);
      } else {
        keys.add(new RedisKey(name, type, type.isPresent() ? count : 1, bytes, headroom.budget()));
      }
    });
    return keys;
  }

  private Map<Bytes, Optional<ObjectType>> types(List<Bytes> names) {
    Iterator<RedisReply> replies =
        headroom.pipeline(names.stream().map(name -> command("TYPE", name)).toList());
    Map<Bytes, Optional<ObjectType>> types = new LinkedHashMap<>();
    for (Bytes name : names) {
      RedisReply reply = replies.next();
      if (isRefused(name, reply)) {
        continue;
      }
      String argument = source.text(reply);
      Optional<ObjectType> type = ObjectType.of(argument);
      if (type.equals(Optional.of(ObjectType.BLOOM))) {
        position.leftOut(name, RdbKey.FOREIGN_FILTER);
      } else if (type.isPresent() || argument.equals("string")) {
        types.put(name, type);
      } else if (argument.equals("none")) {
        position.gone(name);
      } else {
        position.leftOut(name, "Raftwood has no type " + PrintableBytes.escaped(argument));
      }
    }
    return types;
  }

  private static List<Bytes> reading(RedisKey key, String cursor) {
    if (key.type().isEmpty()) {
      return command("GET", key.name());
    }
    long count = key.pieceElements();
    return switch (key.type().get()) {
      case HASH -> command("HSCAN", key.name(), cursor, "COUNT", count);
      case SET -> command("SSCAN", key.name(), cursor, "COUNT", count);
      case SORTED_SET -> command("ZSCAN", key.name(), cursor, "COUNT", count);
      case LIST -> command("LRANGE", key.name(), cursor, Long.parseLong(cursor) + count - 1);
      case JSON -> command("JSON.GET", key.name());
      case STREAM, BLOOM -> throw new IllegalArgumentException("has no cursor: " + key);
    };
  }

  private List<Bytes> expiry(RedisKey key) {
    return command(saysMoments ? "PEXPIRETIME" : "PTTL", key.name());
  }

  /** The first piece of each key, with the expiry that it had at the same moment. */
  List<Piece> first(List<RedisKey> keys) {
    List<Piece> pieces = new ArrayList<>();
    for (List<RedisKey> run : headroom.split(keys, RedisKey::readBytes)) {
      Optional<List<Piece>> read = refusesMulti ? Optional.empty() : inTransactions(run);
      refusesMulti = read.isEmpty();
      pieces.addAll(read.orElseGet(() -> betweenExpiries(run)));
    }
    return withFieldExpiries(pieces);
  }

  /** Empty if Redis rejects transactions, as it does even read-only ones when out of memory. */
  private Optional<List<Piece>> inTransactions(List<RedisKey> keys) {
    List<List<Bytes>> calls = new ArrayList<>();
    for (RedisKey key : keys) {
      calls.addAll(
          List.of(command("MULTI"), expiry(key), reading(key, FIRST_CURSOR), command("EXEC")));
    }
    List<RedisReply> replies = new ArrayList<>();
    headroom.pipeline(calls).forEachRemaining(replies::add);
    if (replies.get(0) instanceof RedisReply.Error
        || replies.stream().anyMatch(RedisReads::isOutOfMemory)) {
      return Optional.empty();
    }
    List<Piece> pieces = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      RedisKey key = keys.get(i);
      List<RedisReply> four = replies.subList(4 * i, 4 * i + 4);
      if (four.stream().noneMatch(reply -> isRefused(key.name(), reply))) {
        four.subList(0, 3).forEach(source::text);
        piece(key, FIRST_CURSOR, source.parts(four.get(3)).iterator()).ifPresent(pieces::add);
      }
    }
    return Optional.of(pieces);
  }

  private static boolean isOutOfMemory(RedisReply reply) {
    return reply instanceof RedisReply.Error error && error.code().equals("OOM");
  }

  /** Without a transaction, a piece counts if the key had the same expiry before and after it. */
  private List<Piece> betweenExpiries(List<RedisKey> keys) {
    List<List<Bytes>> calls = new ArrayList<>();
    keys.forEach(
        key -> calls.addAll(List.of(expiry(key), reading(key, FIRST_CURSOR), expiry(key))));
    Iterator<RedisReply> replies = headroom.pipeline(calls);
    List<Piece> pieces = new ArrayList<>();
    for (RedisKey key : keys) {
      List<RedisReply> three = List.of(replies.next(), replies.next(), replies.next());
      if (three.stream().noneMatch(reply -> isRefused(key.name(), reply))
          && isSameExpiry(source.number(three.get(0)), source.number(three.get(2)))) {
        piece(key, FIRST_CURSOR, three.iterator()).ifPresent(pieces::add);
      }
    }
    return pieces;
  }

  private boolean isSameExpiry(long before, long after) {
    boolean countsDown = !saysMoments && after >= 0;
    return before >= after && before - after <= (countsDown ? READ_MILLIS_MAX : 0);
  }

  /** Reads a string that exceeds the reply budget in ranges. */
  Optional<Piece> inRanges(RedisKey key) {
    if (!watch(key)) {
      return Optional.empty();
    }
    Iterator<RedisReply> head =
        headroom.pipeline(List.of(expiry(key), command("STRLEN", key.name())));
    RedisReply expiry = head.next();
    boolean whole = head.next().equals(new RedisReply.Number(key.bytes()));
    ByteWriter value = new ByteWriter((int) key.bytes());
    for (long at = 0; whole && at < key.bytes(); at += key.budget()) {
      long end = Math.min(at + key.budget(), key.bytes());
      RedisReply range = headroom.ask("GETRANGE", key.name(), at, end - 1);
      whole = !isRefused(key.name(), range) && source.bytes(range).length() == end - at;
      value.raw(whole ? source.bytes(range) : Bytes.EMPTY);
    }
    return endWatch() && whole
        ? piece(key, FIRST_CURSOR, List.of(expiry, new RedisReply.Bulk(value.toBytes())).iterator())
        : Optional.empty();
  }

  /** Sends {@code WATCH} for {@code key}; returns whether it succeeded. */
  boolean watch(RedisKey key) {
    RedisReply reply = headroom.ask("WATCH", key.name());
    return !isRefused(key.name(), reply) && source.text(reply).equals("OK");
  }

  /** Reads the piece of the watched key at {@code cursor}. */
  Optional<Piece> at(RedisKey key, String cursor) {
    if (key.isStream()) {
      if (cursor.equals(FIRST_CURSOR)) {
        stream = Optional.of(new RedisStreamReads(source, key));
      }
      return pieceOfStream(key, stream.orElseThrow());
    }
    Optional<Piece> piece =
        piece(key, cursor, headroom.pipeline(List.of(expiry(key), reading(key, cursor))));
    return withFieldExpiries(piece.stream().toList()).stream().findFirst();
  }

  /** Ends the watch; returns whether the key is unchanged. */
  boolean endWatch() {
    source.text(headroom.ask("MULTI"));
    RedisReply done = headroom.ask("EXEC");
    return !done.equals(RedisReply.NO_ARRAY) && source.parts(done).isEmpty();
  }

  private Optional<Piece> piece(RedisKey key, String cursor, Iterator<RedisReply> replies) {
    RedisReply expiry = replies.next();
    RedisReply content = replies.next();
    // The next attempt finds out whether the key is gone or is being recreated.
    if (isRefused(key.name(), content)
        || content.equals(RedisReply.NIL)
        || source.number(expiry) == ABSENT) {
      return Optional.empty();
    }
    long expiryMillis = expiryMillis(source.number(expiry));
    if (key.type().isEmpty()) {
      return Optional.of(
          new Piece(key, expiryMillis, FIRST_CURSOR, Map.of(Bytes.EMPTY, source.bytes(content))));
    }
    return switch (key.type().get()) {
      case HASH -> pieceOfScan(key, expiryMillis, content, rest -> source.bytes(rest.next()));
      case SET -> pieceOfScan(key, expiryMillis, content, rest -> Bytes.EMPTY);
      case SORTED_SET -> pieceOfScan(key, expiryMillis, content, rest -> score(rest.next()));
      case LIST -> pieceOfList(key, expiryMillis, Long.parseLong(cursor), source.parts(content));
      case JSON -> pieceOfDocument(key, expiryMillis, source.bytes(content));
      case STREAM, BLOOM -> throw new IllegalArgumentException("has no cursor: " + key);
    };
  }

  private Optional<Piece> pieceOfDocument(RedisKey key, long expiryMillis, Bytes text) {
    try {
      Bytes compact = JsonParser.compact(text, steps -> {});
      return Optional.of(new Piece(key, expiryMillis, FIRST_CURSOR, Map.of(Bytes.EMPTY, compact)));
    } catch (MalformedBytesException e) {
      position.leftOut(key.name(), "the document cannot be read: " + e.getMessage());
      return Optional.empty();
    }
  }

  private long expiryMillis(long said) {
    long moment = said == NO_EXPIRY ? 0 : said + (saysMoments ? 0 : System.currentTimeMillis());
    // The sum overflows for expiry times near the maximum.
    return moment < 0 ? Long.MAX_VALUE : moment;
  }

  private Optional<Piece> pieceOfStream(RedisKey key, RedisStreamReads reads) {
    Iterator<RedisReply> replies = headroom.pipeline(List.of(expiry(key), reads.call()));
    RedisReply expiry = replies.next();
    RedisReply content = replies.next();
    if (isRefused(key.name(), content) || source.number(expiry) == ABSENT) {
      return Optional.empty();
    }
    try {
      return reads
          .take(content)
          .map(parts -> {
            Map<Bytes, Bytes> values = new LinkedHashMap<>();
            parts.forEach(part -> values.put(part.place().encode(), part.value()));
            String next = reads.isDone() ? FIRST_CURSOR : "more";
            return new Piece(key, expiryMillis(source.number(expiry)), next, values);
          });
    } catch (MalformedBytesException e) {
      position.leftOut(key.name(), "the stream has " + e.getMessage());
      return Optional.empty();
    }
  }

  /** The cursor of a list is the index of its next element. */
  private Optional<Piece> pieceOfList(
      RedisKey key, long expiryMillis, long first, List<RedisReply> elements) {
    Map<Bytes, Bytes> values = new LinkedHashMap<>();
    for (RedisReply element : elements) {
      if (isRefused(key.name(), element)) {
        return Optional.empty();
      }
      Bytes value = source.bytes(element);
      if (value.length() > KvLimits.LIST_ELEMENT_BYTES_MAX) {
        position.leftOut(key.name(), LONG_VALUE);
        return Optional.empty();
      }
      values.put(ListIndex.of(first + values.size()), value);
    }
    boolean last = values.size() < key.pieceElements();
    String next = last ? FIRST_CURSOR : Long.toString(first + values.size());
    return Optional.of(new Piece(key, expiryMillis, next, values));
  }

  /** {@code value} takes what follows an element's name. */
  private Optional<Piece> pieceOfScan(
      RedisKey key,
      long expiryMillis,
      RedisReply content,
      Function<Iterator<RedisReply>, Bytes> value) {
    List<RedisReply> page = source.parts(content);
    List<RedisReply> elements = source.parts(page.get(1));
    if (elements.stream().anyMatch(type -> isRefused(key.name(), type))) {
      return Optional.empty();
    }
    Map<Bytes, Bytes> values = new LinkedHashMap<>();
    for (Iterator<RedisReply> rest = elements.iterator(); rest.hasNext(); ) {
      Bytes element = source.bytes(rest.next());
      if (element.length() > KvLimits.ELEMENT_BYTES_MAX) {
        position.leftOut(key.name(), LONG_VALUE);
        return Optional.empty();
      }
      values.put(element, value.apply(rest));
    }
    return Optional.of(new Piece(key, expiryMillis, source.text(page.get(0)), values));
  }

  private Bytes score(RedisReply reply) {
    Bytes text = source.bytes(reply);
    return ScoreValue.of(
        RedisDoubles.number(text)
            .orElseThrow(() ->
                source.failure(
                    "has a score that is not a number: " + PrintableBytes.escaped(text))));
  }

  /** Adds the expiries of fields. A hash that has lost a field meanwhile is read again later. */
  private List<Piece> withFieldExpiries(List<Piece> pieces) {
    Iterator<RedisReply> replies =
        headroom.pipeline(
            pieces.stream().filter(this::hasFieldsToAsk).map(RedisReads::expiryOfFields).toList());
    List<Piece> complete = new ArrayList<>();
    for (Piece piece : pieces) {
      (hasFieldsToAsk(piece) ? withExpiries(piece, replies.next()) : Optional.of(piece))
          .ifPresent(complete::add);
    }
    return complete;
  }

  private boolean hasFieldsToAsk(Piece piece) {
    return fieldsExpire
        && piece.key().type().equals(Optional.of(ObjectType.HASH))
        && !piece.values().isEmpty();
  }

  private static List<Bytes> expiryOfFields(Piece piece) {
    List<Bytes> arguments =
        new ArrayList<>(
            command("HPEXPIRETIME", piece.key().name(), "FIELDS", piece.values().size()));
    arguments.addAll(piece.values().keySet());
    return arguments;
  }

  private Optional<Piece> withExpiries(Piece piece, RedisReply reply) {
    if (isRefused(piece.key().name(), reply)) {
      return Optional.empty();
    }
    Iterator<RedisReply> times = source.parts(reply).iterator();
    Map<Bytes, Long> expiries = new HashMap<>();
    piece
        .values()
        .keySet()
        .forEach(
            field -> expiries.put(field, times.hasNext() ? source.number(times.next()) : ABSENT));
    expiries.values().removeIf(time -> time == NO_EXPIRY);
    if (expiries.containsValue(ABSENT)) {
      return Optional.empty();
    }
    return Optional.of(
        new Piece(piece.key(), piece.expiryMillis(), piece.cursor(), piece.values(), expiries));
  }

  /** Whether {@code reply} is an error about this key alone. Other errors end the import. */
  private boolean isRefused(Bytes name, RedisReply reply) {
    if (!(reply instanceof RedisReply.Error error)) {
      return false;
    }
    if (error.equals(RespCodec.TOO_LONG)) {
      position.leftOut(name, LONG_VALUE);
    } else if (error.code().equals("MOVED") || error.code().equals("ASK")) {
      position.leftOut(name, "another node of the Redis Cluster has the key now");
    } else if (error.code().equals("NOPERM") && error.message().contains("to access")) {
      position.leftOut(name, "the user may not read the key");
    } else {
      return error.code().equals("WRONGTYPE");
    }
    return true;
  }
}
