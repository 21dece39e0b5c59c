package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaTable;
import java.util.ArrayList;
import java.util.List;

/** The table {@code cmsgpack}. */
final class MessagePackLibrary {
  private MessagePackLibrary() {}

  static LuaTable create(Budget budget) {
    LuaTable library = new LuaTable(budget);
    library.put("_NAME", "cmsgpack");
    library.put("_VERSION", "lua-cmsgpack 0.4.0");
    return library
        .define("pack", MessagePackLibrary::pack)
        .define("unpack", args -> unpack(args, 0, 0))
        .define("unpack_one", args -> unpack(args, 1, args.integer(2, 0)))
        .define("unpack_limit", args -> unpack(args, args.integer(2), args.integer(3, 0)));
  }

  private static Object pack(Arguments args) {
    args.check(args.count() > 0, 0, "MessagePack pack needs input.");
    return new MessagePackEncoder(args.budget()).encode(args.from(1));
  }

  /**
   * Without limit and offset, all values. Otherwise the offset at which to go on, or -1 at the end,
   * and then at most {@code limit} values.
   */
  private static Object unpack(Arguments args, int limit, int offset) {
    String data = args.string(1);
    checkRange(data, limit, offset);
    boolean all = limit == 0 && offset == 0;
    MessagePackDecoder decoder = new MessagePackDecoder(data, offset, args.budget());
    List<Object> values = new ArrayList<>();
    while (decoder.offset() < data.length() && (all || values.size() < limit)) {
      if (values.size() + args.count() >= Arguments.MAX_VALUES) {
        throw LuaError.inCaller(
            "stack overflow (too many return values at once; use unpack_one or unpack_limit"
                + " instead.)");
      }
      values.add(decoder.read(0));
    }
    if (!all) {
      values.add(0, decoder.offset() == data.length() ? -1.0 : decoder.offset());
    }
    return values.toArray();
  }

  private static void checkRange(String data, int limit, int offset) {
    if (offset < 0 || limit < 0) {
      throw LuaError.inCaller(
          "Invalid request to unpack with offset of "
              + offset
              + " and limit of "
              + data.length()
              + ".");
    }
    if (offset > data.length()) {
      throw LuaError.inCaller(
          "Start offset " + offset + " greater than input length " + data.length() + ".");
    }
  }
}
