package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Userdata;
import java.util.function.Function;

/** The table {@code cjson}. Changes of its settings last until the run ends. */
final class JsonLibrary {
  private static final int INSTANCE_BYTES = 512;

  private final LuaTable table;
  private final Function<Arguments, JsonSettings> settings;

  /** A function of the library, given the settings of its instance. */
  private interface Operation {
    Object apply(JsonSettings settings, Arguments args);
  }

  private JsonLibrary(Budget budget, Function<Arguments, JsonSettings> settings) {
    this.table = new LuaTable(budget);
    this.settings = settings;
    define("encode", JsonLibrary::encode);
    define("decode", JsonLibrary::decode);
    define("encode_sparse_array", JsonSettings::sparseArray);
    define("encode_max_depth", JsonSettings::encodeMaxDepth);
    define("decode_max_depth", JsonSettings::decodeMaxDepth);
    define("encode_number_precision", JsonSettings::numberPrecision);
    define("encode_keep_buffer", JsonSettings::keepBuffer);
    define("encode_invalid_numbers", JsonSettings::encodeInvalidNumbers);
    define("decode_invalid_numbers", JsonSettings::decodeInvalidNumbers);
    table.define("new", JsonLibrary::newInstance);
    table.put("null", Userdata.NULL);
    table.put("_NAME", "cjson");
    table.put("_VERSION", "2.1.0");
  }

  static LuaTable create(Budget budget) {
    return new JsonLibrary(
            budget, args -> args.interpreter().state(JsonSettings.class, JsonSettings::new))
        .table;
  }

  private static Object newInstance(Arguments args) {
    args.budget().allocate(INSTANCE_BYTES);
    JsonSettings own = new JsonSettings();
    return new JsonLibrary(args.budget(), unused -> own).table;
  }

  private void define(String name, Operation operation) {
    // The function must not keep the table, which a script can fill and drop.
    Function<Arguments, JsonSettings> own = settings;
    table.define(name, args -> operation.apply(own.apply(args), args));
  }

  private static Object encode(JsonSettings settings, Arguments args) {
    args.check(args.count() == 1, 1, "expected 1 argument");
    return new JsonEncoder(settings, args.budget()).encode(args.get(1));
  }

  private static Object decode(JsonSettings settings, Arguments args) {
    args.check(args.count() == 1, 1, "expected 1 argument");
    return new JsonDecoder(args.string(1), settings, args.budget()).decode();
  }
}
