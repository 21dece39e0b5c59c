package io.raftwood.redis.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Numbers;
import io.raftwood.lua.Values;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisReply.Resp3;
import io.raftwood.redis.RedisReply.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Converts what a script returns to its reply. Metatables play no part. For one reply. */
final class LuaToReply {
  /** Errors and status replies are cut here. */
  private static final int MAX_LINE_BYTES = 16 << 10;

  private static final int BYTES_PER_STEP = 32;
  private static final int FORMAT_BYTES = 3;
  private static final RedisReply TOO_DEEP = RedisReply.Error.of("reached lua stack limit");

  private final Budget budget;
  private final boolean resp3;
  private long bytesLeft;

  LuaToReply(Budget budget, boolean resp3, long maxBytes) {
    this.bytesLeft = maxBytes;
    this.budget = budget;
    this.resp3 = resp3;
  }

  /** The error reply whose line is the Lua string {@code text}. */
  static RedisReply.Error error(String text) {
    int end = Math.min(text.length(), 2 * MAX_LINE_BYTES);
    while (end > 0 && (text.charAt(end - 1) == '\r' || text.charAt(end - 1) == '\n')) {
      end--;
    }
    String line = bytes(oneLine(untilZero(text.substring(0, end)))).toUtf8();
    int space = line.indexOf(' ');
    return space < 0 || space == line.length() - 1
        ? new RedisReply.Error(line, "")
        : new RedisReply.Error(line.substring(0, space), line.substring(space + 1));
  }

  /** As much of {@code text} as an error or a status shows. */
  static String line(String text) {
    return untilZero(text.substring(0, Math.min(text.length(), MAX_LINE_BYTES)));
  }

  private static String untilZero(String text) {
    int zero = text.indexOf('\0');
    return zero < 0 ? text : text.substring(0, zero);
  }

  private static String oneLine(String text) {
    return text.replace('\r', ' ').replace('\n', ' ');
  }

  private static Bytes bytes(String text) {
    return Bytes.wrap(Values.bytes(text));
  }

  RedisReply convert(Object value) {
    return convert(value, 0);
  }

  private RedisReply convert(Object value, int depth) {
    budget.step(1);
    count(RedisLimits.REPLY_OVERHEAD);
    if (value instanceof String string) {
      return new RedisReply.Bulk(bytes(counted(string)));
    }
    if (value instanceof Double number) {
      return new RedisReply.Number(Numbers.toLong(number));
    }
    if (value instanceof Boolean truth) {
      return truth(truth);
    }
    if (value instanceof LuaTable table) {
      return depth == RedisLimits.REPLY_DEPTH_MAX
          ? TOO_DEEP
          : scalar(table).orElseGet(() -> collection(table, depth + 1));
    }
    return RedisReply.NIL;
  }

  private RedisReply truth(boolean truth) {
    if (resp3) {
      return new Resp3(Resp3.Type.BOOLEAN, Bytes.utf8(truth ? "t" : "f"));
    }
    return truth ? new RedisReply.Number(1) : RedisReply.NIL;
  }

  /** The scalar reply for a table with a special field such as {@code err} or {@code ok}. */
  private Optional<RedisReply> scalar(LuaTable table) {
    if (table.get("err") instanceof String text) {
      return Optional.of(error(line(counted(text))));
    }
    if (table.get("ok") instanceof String text) {
      return Optional.of(new RedisReply.Status(bytes(oneLine(line(counted(text)))).toUtf8()));
    }
    if (table.get("double") instanceof Double number) {
      return Optional.of(new Resp3(Resp3.Type.DOUBLE, bytes(budget.format(number, 17))));
    }
    if (table.get("big_number") instanceof String digits) {
      return Optional.of(new Resp3(Resp3.Type.BIG_NUMBER, bytes(oneLine(counted(digits)))));
    }
    if (table.get("verbatim_string") instanceof LuaTable verbatim
        && verbatim.get("format") instanceof String format
        && verbatim.get("string") instanceof String text) {
      String prefix = (line(counted(format)) + "   ").substring(0, FORMAT_BYTES) + ":";
      return Optional.of(new Resp3(Resp3.Type.VERBATIM, bytes(prefix + counted(text))));
    }
    return Optional.empty();
  }

  private RedisReply collection(LuaTable table, int depth) {
    if (table.get("map") instanceof LuaTable map) {
      return entries(Shape.MAP, map, depth);
    }
    if (table.get("set") instanceof LuaTable set) {
      return entries(Shape.SET, set, depth);
    }
    List<RedisReply> elements = new ArrayList<>();
    for (int index = 1; table.get(index) != null; index++) {
      elements.add(convert(table.get(index), depth));
    }
    return new RedisReply.Array(elements);
  }

  private RedisReply entries(Shape shape, LuaTable table, int depth) {
    List<RedisReply> elements = new ArrayList<>();
    for (LuaTable.Entry entry = table.next(null); entry != null; entry = table.next(entry.key())) {
      elements.add(convert(entry.key(), depth));
      if (shape == Shape.MAP) {
        elements.add(convert(entry.value(), depth));
      }
    }
    return new RedisReply.Shaped(shape, elements);
  }

  private String counted(String text) {
    count(text.length());
    return text;
  }

  /** Tables may share their elements, so a small value can stand for a huge reply. */
  private void count(long more) {
    budget.step(more / BYTES_PER_STEP);
    MemoryMeter.use(2 * more);
    bytesLeft -= more;
    if (bytesLeft < 0) {
      throw new ReplyTooLongException();
    }
  }
}
