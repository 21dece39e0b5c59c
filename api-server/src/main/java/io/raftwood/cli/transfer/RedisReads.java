package io.raftwood.cli.transfer;

import static io.raftwood.cli.transfer.RedisSource.call;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.text.ShownBytes;
import io.raftwood.cli.transfer.RedisKey.Piece;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.ObjectType;
import io.raftwood.kv.ScoreValue;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.RespCalls;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads keys of a Redis, many in each pipeline. A key that is missing from a result was reported to
 * the position as gone or left out; or else it has changed between two calls, and still waits
 * there. Methods throw {@link io.raftwood.cli.command.CommandFailedException}. For one thread.
 */
final class RedisReads {
  /** Where a scan begins, and what Redis answers at its end. */
  static final String FIRST_CURSOR = "0";

  private static final long NO_EXPIRY = -1;
  private static final long ABSENT = -2;

  /** What an element is taken to have if Redis does not say. */
  private static final int ELEMENT_BYTES = 16 << 10;

  private static final String LONG_VALUE = "a value or element is too long";

  private final RedisSource source;
  private final RedisPosition position;
  private final boolean saysMoments;
  private final boolean fieldsExpire;

  RedisReads(RedisSource source, RedisPosition position) {
    this.source = source;
    this.position = position;
    this.saysMoments = source.knows("PEXPIRETIME");
    this.fieldsExpire = source.knows("HPTTL");
  }

  /** Types and sizes. */
  List<RedisKey> look(List<Bytes> names) {
    Map<Bytes, Optional<ObjectType>> types = types(names);
    List<List<Bytes>> calls = new ArrayList<>();
    types.forEach(
        (name, type) -> {
          calls.add(call(type.map(RedisReads::countCommand).orElse("STRLEN"), name));
          if (type.isPresent()) {
            calls.add(call("MEMORY", "USAGE", name, "SAMPLES", RedisKey.PIECE_ELEMENTS));
          }
        });
    Iterator<RedisReply> replies = source.pipeline(calls);
    List<RedisKey> keys = new ArrayList<>();
    types.forEach(
        (name, type) -> {
          RedisReply size = replies.next();
          RedisReply memory = type.isPresent() ? replies.next() : size;
          if (isRefused(name, size)) {
            return;
          }
          long count = source.number(size);
          long bytes =
              memory instanceof RedisReply.Number said ? said.number() : count * ELEMENT_BYTES;
          if (type.isEmpty() && bytes > KvLimits.FIRST_VALUE_BYTES_MAX) {
            position.leftOut(name, LONG_VALUE);
          } else {
            keys.add(new RedisKey(name, type, type.isPresent() ? count : 1, bytes));
          }
        });
    return keys;
  }

  private Map<Bytes, Optional<ObjectType>> types(List<Bytes> names) {
    Iterator<RedisReply> replies =
        source.pipeline(names.stream().map(name -> call("TYPE", name)).toList());
    Map<Bytes, Optional<ObjectType>> types = new LinkedHashMap<>();
    for (Bytes name : names) {
      RedisReply reply = replies.next();
      if (isRefused(name, reply)) {
        continue;
      }
      String word = source.text(reply);
      Optional<ObjectType> type = ObjectType.of(word);
      if (type.isPresent() || word.equals("string")) {
        types.put(name, type);
      } else if (word.equals("none")) {
        position.gone(name);
      } else {
        position.leftOut(name, "Raftwood has no type " + ShownBytes.escaped(word));
      }
    }
    return types;
  }

  private static String countCommand(ObjectType type) {
    return switch (type) {
      case HASH -> "HLEN";
      case SET -> "SCARD";
      case SORTED_SET -> "ZCARD";
    };
  }

  private static List<Bytes> reading(RedisKey key, String cursor) {
    if (key.type().isEmpty()) {
      return call("GET", key.name());
    }
    String command =
        switch (key.type().get()) {
          case HASH -> "HSCAN";
          case SET -> "SSCAN";
          case SORTED_SET -> "ZSCAN";
        };
    return call(command, key.name(), cursor, "COUNT", key.pieceElements());
  }

  private List<Bytes> expiry(RedisKey key) {
    return call(saysMoments ? "PEXPIRETIME" : "PTTL", key.name());
  }

  /** The first piece of each key, with the expiry that it had at the same moment. */
  List<Piece> first(List<RedisKey> keys) {
    List<List<Bytes>> calls = new ArrayList<>();
    for (RedisKey key : keys) {
      calls.addAll(List.of(call("MULTI"), expiry(key), reading(key, FIRST_CURSOR), call("EXEC")));
    }
    Iterator<RedisReply> replies = source.pipeline(calls);
    List<Piece> pieces = new ArrayList<>();
    for (RedisKey key : keys) {
      List<RedisReply> four =
          List.of(replies.next(), replies.next(), replies.next(), replies.next());
      if (four.stream().noneMatch(reply -> isRefused(key.name(), reply))) {
        four.subList(0, 3).forEach(source::text);
        piece(key, source.parts(four.get(3)).iterator()).ifPresent(pieces::add);
      }
    }
    return withLastingFields(pieces);
  }

  /** From now on Redis notes whether {@code key} changes. */
  boolean watch(RedisKey key) {
    RedisReply reply = source.ask("WATCH", key.name());
    return !isRefused(key.name(), reply) && source.text(reply).equals("OK");
  }

  /** A piece of the key that is watched. */
  Optional<Piece> at(RedisKey key, String cursor) {
    Optional<Piece> piece = piece(key, source.pipeline(List.of(expiry(key), reading(key, cursor))));
    return withLastingFields(piece.stream().toList()).stream().findFirst();
  }

  /** Ends the watch; whether the key has stayed as it was. */
  boolean endWatch() {
    source.text(source.ask("MULTI"));
    RedisReply done = source.ask("EXEC");
    return !done.equals(RedisReply.NO_ARRAY) && source.parts(done).isEmpty();
  }

  private Optional<Piece> piece(RedisKey key, Iterator<RedisReply> replies) {
    RedisReply expiry = replies.next();
    RedisReply content = replies.next();
    // Whether a key is gone, or just being made anew, is seen when it is looked at again.
    if (isRefused(key.name(), content)
        || content.equals(RedisReply.NIL)
        || source.number(expiry) == ABSENT) {
      return Optional.empty();
    }
    long said = source.number(expiry);
    long moment = said == NO_EXPIRY ? 0 : said + (saysMoments ? 0 : System.currentTimeMillis());
    // The sum overflows for the last moments that there are.
    long expiryMillis = moment < 0 ? Long.MAX_VALUE : moment;
    if (key.type().isEmpty()) {
      return Optional.of(
          new Piece(key, expiryMillis, FIRST_CURSOR, Map.of(Bytes.EMPTY, source.bytes(content))));
    }
    List<RedisReply> page = source.parts(content);
    return values(key, source.parts(page.get(1)))
        .map(values -> new Piece(key, expiryMillis, source.text(page.get(0)), values));
  }

  private Optional<Map<Bytes, Bytes>> values(RedisKey key, List<RedisReply> words) {
    if (words.stream().anyMatch(word -> isRefused(key.name(), word))) {
      return Optional.empty();
    }
    Map<Bytes, Bytes> values = new LinkedHashMap<>();
    for (Iterator<RedisReply> rest = words.iterator(); rest.hasNext(); ) {
      Bytes element = source.bytes(rest.next());
      if (element.length() > KvLimits.ELEMENT_BYTES_MAX) {
        position.leftOut(key.name(), LONG_VALUE);
        return Optional.empty();
      }
      values.put(
          element,
          switch (key.type().orElseThrow()) {
            case HASH -> source.bytes(rest.next());
            case SET -> Bytes.EMPTY;
            case SORTED_SET -> score(source.bytes(rest.next()));
          });
    }
    return Optional.of(values);
  }

  private Bytes score(Bytes text) {
    return ScoreValue.of(
        RedisDoubles.number(text)
            .orElseThrow(
                () ->
                    source.failure("has a score that is no number: " + ShownBytes.escaped(text))));
  }

  /** Without hashes of which a field expires by itself: here it would stay for ever. */
  private List<Piece> withLastingFields(List<Piece> pieces) {
    Iterator<RedisReply> replies =
        source.pipeline(
            pieces.stream().filter(this::hasFieldsToAsk).map(RedisReads::expiryOfFields).toList());
    List<Piece> lasting = new ArrayList<>();
    for (Piece piece : pieces) {
      if (!hasFieldsToAsk(piece) || allLast(piece.key().name(), replies.next())) {
        lasting.add(piece);
      }
    }
    return lasting;
  }

  private boolean hasFieldsToAsk(Piece piece) {
    return fieldsExpire
        && piece.key().type().equals(Optional.of(ObjectType.HASH))
        && !piece.values().isEmpty();
  }

  private static List<Bytes> expiryOfFields(Piece piece) {
    List<Bytes> words =
        new ArrayList<>(call("HPTTL", piece.key().name(), "FIELDS", piece.values().size()));
    words.addAll(piece.values().keySet());
    return words;
  }

  private boolean allLast(Bytes name, RedisReply reply) {
    if (isRefused(name, reply)) {
      return false;
    }
    List<Long> times = source.parts(reply).stream().map(source::number).toList();
    if (times.stream().anyMatch(left -> left >= 0)) {
      position.leftOut(name, "fields of the hash expire by themselves");
    }
    return times.stream().allMatch(left -> left == NO_EXPIRY);
  }

  /** Whether {@code reply} is an error about this key alone. Other errors end the import. */
  private boolean isRefused(Bytes name, RedisReply reply) {
    if (!(reply instanceof RedisReply.Error error)) {
      return false;
    }
    if (error.equals(RespCalls.TOO_LONG)) {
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
