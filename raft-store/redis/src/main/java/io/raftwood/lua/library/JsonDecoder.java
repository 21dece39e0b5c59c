package io.raftwood.lua.library;

import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaTable;
import java.util.ArrayDeque;
import java.util.Deque;

/** Reads one JSON text. The open tables lie on the heap, however deep they nest. */
final class JsonDecoder {
  private final JsonScanner scanner;
  private final int maxDepth;
  private final Budget budget;
  private final Deque<OpenTable> open = new ArrayDeque<>();

  private static final class OpenTable {
    LuaTable table;
    boolean isArray;
    int members;
  }

  JsonDecoder(String json, JsonSettings settings, Budget budget) {
    if (json.length() >= 2 && (json.charAt(0) == 0 || json.charAt(1) == 0)) {
      throw LuaError.inCaller("JSON parser does not support UTF-16 or UTF-32");
    }
    this.scanner = new JsonScanner(json, settings.decodeInvalidNumbers == JsonSettings.ON, budget);
    this.maxDepth = settings.decodeDepth;
    this.budget = budget;
  }

  Object decode() {
    scanner.advance();
    Object root = value();
    while (!open.isEmpty()) {
      continueTable(open.peek());
    }
    if (scanner.advance() != JsonScanner.Kind.T_END) {
      throw scanner.unexpected("the end");
    }
    return root;
  }

  /** The value that begins with the present token. A table is returned empty, and left open. */
  private Object value() {
    return switch (scanner.kind()) {
      case T_STRING, T_NUMBER, T_BOOLEAN, T_NULL -> scanner.value();
      case T_ARR_BEGIN, T_OBJ_BEGIN -> begin();
      default -> throw scanner.unexpected("value");
    };
  }

  private LuaTable begin() {
    if (open.size() >= maxDepth) {
      throw LuaError.inCaller(
          "Found too many nested data structures ("
              + (open.size() + 1)
              + ") at character "
              + scanner.position());
    }
    OpenTable opened = new OpenTable();
    opened.table = new LuaTable(budget);
    opened.isArray = scanner.kind() == JsonScanner.Kind.T_ARR_BEGIN;
    open.push(opened);
    return opened.table;
  }

  private void continueTable(OpenTable current) {
    JsonScanner.Kind end =
        current.isArray ? JsonScanner.Kind.T_ARR_END : JsonScanner.Kind.T_OBJ_END;
    if (scanner.advance() == end) {
      open.pop();
      return;
    }
    if (current.members++ > 0) {
      skip(
          JsonScanner.Kind.T_COMMA, current.isArray ? "comma or array end" : "comma or object end");
    }
    if (current.isArray) {
      current.table.put(current.members, value());
      return;
    }
    Object key = scanner.value();
    skip(JsonScanner.Kind.T_STRING, "object key string");
    skip(JsonScanner.Kind.T_COLON, "colon");
    current.table.put(key, value());
  }

  private void skip(JsonScanner.Kind kind, String description) {
    if (scanner.kind() != kind) {
      throw scanner.unexpected(description);
    }
    scanner.advance();
  }
}
