package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.cli.text.Cell;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.RedisReply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads the elements of a Redis object page by page, as rows. Not thread-safe. */
final class RedisElements {
  private static final int PAGE = 500;

  private final RedisKeys keys;
  private final Bytes key;
  private final ObjectType type;
  private int count = PAGE;
  private long index;
  private int pagesByIndex;
  private String cursor = "0";
  private String from = "-";
  private boolean more = true;

  RedisElements(RedisKeys keys, Bytes key, ObjectType type) {
    this.keys = keys;
    this.key = key;
    this.type = type;
  }

  boolean hasNext() {
    return more;
  }

  /** Whether a write since the first page could have moved elements from one page to another. */
  boolean mayHaveShifted() {
    return pagesByIndex > 1;
  }

  /** The next rows, perhaps none. */
  List<List<Cell>> next() {
    RedisReply reply = keys.read(command());
    while (count > 1 && reply instanceof RedisReply.Error error && error.code().equals("ERR")) {
      // The page may be too large for one reply, so retry with a smaller one.
      count = Math.max(1, count / 10);
      reply = keys.read(command());
    }
    RedisReply page = RedisKeys.checked(reply);
    more = false;
    return switch (type) {
      case HASH -> rows(scanned(parts(page)), "field", "value");
      case SET -> rows(scanned(parts(page)), "member");
      case SORTED_SET -> advanced(rows(parts(page), "member", "score"));
      case LIST -> advanced(rows(parts(page), "value"));
      case STREAM -> entries(parts(page));
      case JSON -> rows(page.equals(RedisReply.NIL) ? List.of() : List.of(page), "value");
      case BLOOM -> rows(parts(page).stream().map(RedisElements::asText).toList(), "name", "value");
    };
  }

  private static RedisReply asText(RedisReply figure) {
    if (figure instanceof RedisReply.Status name) {
      return new RedisReply.Bulk(Bytes.utf8(name.text()));
    }
    return new RedisReply.Bulk(
        figure instanceof RedisReply.Number number
            ? DecimalText.format(number.number())
            : Bytes.EMPTY);
  }

  private List<Bytes> command() {
    String last = "" + (index + count - 1);
    return switch (type) {
      case HASH -> command("HSCAN", cursor, "COUNT", "" + count);
      case SET -> command("SSCAN", cursor, "COUNT", "" + count);
      case SORTED_SET -> command("ZRANGE", "" + index, last, "WITHSCORES");
      case LIST -> command("LRANGE", "" + index, last);
      case STREAM -> command("XRANGE", from, "+", "COUNT", "" + count);
      case JSON -> command("JSON.GET");
      case BLOOM -> command("BF.INFO");
    };
  }

  private List<Bytes> command(String name, String... arguments) {
    return Stream.concat(Stream.of(Bytes.utf8(name), key), Stream.of(arguments).map(Bytes::utf8))
        .toList();
  }

  private List<RedisReply> scanned(List<RedisReply> parts) {
    cursor = bytes(parts.get(0)).toUtf8();
    more = !cursor.equals("0");
    return parts(parts.get(1));
  }

  private List<List<Cell>> advanced(List<List<Cell>> rows) {
    index += rows.size();
    pagesByIndex++;
    more = rows.size() == count;
    return rows;
  }

  private List<List<Cell>> entries(List<RedisReply> entries) {
    List<List<Cell>> rows = new ArrayList<>();
    for (RedisReply entry : entries) {
      Bytes id = bytes(parts(entry).get(0));
      from = "(" + id.toUtf8();
      for (List<Cell> pair : rows(parts(parts(entry).get(1)), "field", "value")) {
        rows.add(List.of(Cell.of("id", id), pair.get(0), pair.get(1)));
      }
    }
    more = entries.size() == count;
    return rows;
  }

  private static List<List<Cell>> rows(List<RedisReply> flat, String... columns) {
    List<List<Cell>> rows = new ArrayList<>();
    for (int at = 0; at < flat.size(); at += columns.length) {
      List<Cell> row = new ArrayList<>();
      for (String column : columns) {
        row.add(Cell.of(column, bytes(flat.get(at + row.size()))));
      }
      rows.add(row);
    }
    return rows;
  }

  private static List<RedisReply> parts(RedisReply array) {
    return ((RedisReply.Array) array).replies();
  }

  private static Bytes bytes(RedisReply bulk) {
    return ((RedisReply.Bulk) RedisKeys.checked(bulk)).value();
  }
}
