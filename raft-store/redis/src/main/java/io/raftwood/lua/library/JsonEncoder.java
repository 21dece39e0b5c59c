package io.raftwood.lua.library;

import io.raftwood.lua.Ascii;
import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Userdata;
import io.raftwood.lua.Values;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;

/** Writes one value as JSON. The open tables lie on the heap, however deep they nest. */
final class JsonEncoder {
  private static final int OPEN_TABLE_BYTES = 32;

  private final JsonSettings settings;
  private final Budget budget;
  private final TextBuffer json;
  private final Deque<OpenTable> open = new ArrayDeque<>();

  private static final class OpenTable {
    LuaTable table;

    /** 0 for an object. */
    int arrayLength;

    int written;
    Object lastKey;
  }

  JsonEncoder(JsonSettings settings, Budget budget) {
    this.settings = settings;
    this.budget = budget;
    this.json = new TextBuffer(budget);
  }

  String encode(Object value) {
    write(value);
    while (!open.isEmpty()) {
      if (open.peek().arrayLength > 0) {
        continueArray(open.peek());
      } else {
        continueObject(open.peek());
      }
    }
    return json.toString();
  }

  private void write(Object value) {
    budget.step(1);
    if (value instanceof String text) {
      writeString(text);
    } else if (value instanceof Double number) {
      writeNumber(number);
    } else if (value instanceof LuaTable table) {
      begin(table);
    } else if (value instanceof Boolean) {
      json.append(value.toString());
    } else if (value == null || value instanceof Userdata) {
      json.append("null");
    } else {
      throw unfit(value, "type not supported");
    }
  }

  private void begin(LuaTable table) {
    if (open.size() >= settings.encodeDepth) {
      throw LuaError.inCaller("Cannot serialise, excessive nesting (" + (open.size() + 1) + ")");
    }
    budget.allocate(OPEN_TABLE_BYTES);
    OpenTable opened = new OpenTable();
    opened.table = table;
    opened.arrayLength = arrayLength(table);
    open.push(opened);
    json.append(opened.arrayLength > 0 ? '[' : '{');
  }

  private void continueArray(OpenTable array) {
    if (array.written == array.arrayLength) {
      json.append(']');
      open.pop();
      return;
    }
    json.append(array.written++ == 0 ? "" : ",");
    write(array.table.get(array.written));
  }

  private void continueObject(OpenTable object) {
    LuaTable.Entry entry = object.table.next(object.lastKey);
    if (entry == null) {
      json.append('}');
      open.pop();
      return;
    }
    json.append(object.written++ == 0 ? "" : ",");
    object.lastKey = entry.key();
    if (entry.key() instanceof Double number) {
      json.append('"');
      writeNumber(number);
      json.append('"');
    } else if (entry.key() instanceof String text) {
      writeString(text);
    } else {
      throw unfit(entry.key(), "table key must be a number or string");
    }
    json.append(':');
    write(entry.value());
  }

  /** The largest key if all keys are positive integers, and dense enough; else 0. */
  private int arrayLength(LuaTable table) {
    double largest = 0;
    long items = 0;
    for (LuaTable.Entry e = table.next(null); e != null; e = table.next(e.key())) {
      budget.step(1);
      if (!(e.key() instanceof Double index) || index < 1 || index != index.intValue()) {
        return 0;
      }
      largest = Math.max(largest, index);
      items++;
    }
    if (settings.sparseRatio == 0
        || largest <= Math.max(items * settings.sparseRatio, settings.sparseSafeLength)) {
      return (int) largest;
    }
    if (settings.convertSparse == JsonSettings.OFF) {
      throw unfit(table, "excessively sparse array");
    }
    return 0;
  }

  private void writeNumber(double number) {
    if (Double.isFinite(number) || settings.encodeInvalidNumbers == JsonSettings.ON) {
      json.append(budget.format(number, settings.precision));
    } else if (settings.encodeInvalidNumbers == JsonSettings.OFF) {
      throw unfit(number, "must not be NaN or Inf");
    } else {
      json.append("null");
    }
  }

  private void writeString(String text) {
    json.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      int escape = JsonScanner.ESCAPED.indexOf(c);
      if (escape >= 0) {
        json.append('\\').append(JsonScanner.ESCAPE_LETTERS.charAt(escape));
      } else if (Ascii.isControl(c)) {
        json.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        json.append(c);
      }
    }
    json.append('"');
  }

  private static LuaError unfit(Object value, String reason) {
    return LuaError.inCaller("Cannot serialise " + Values.typeName(value) + ": " + reason);
  }
}
