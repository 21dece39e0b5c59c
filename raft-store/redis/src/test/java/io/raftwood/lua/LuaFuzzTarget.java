package io.raftwood.lua;

import io.raftwood.lua.library.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A target for Jazzer. The first byte chooses what the others are: a program, a pattern, JSON,
 * MessagePack or a format. A Lua error or a limit is a proper end; any other exception is a bug.
 */
public final class LuaFuzzTarget {
  /** Input with two parts has a tab between them. */
  static final List<String> USES =
      List.of(
          "return assert(loadstring(ARGV[1]))()",
          "local p, s = ARGV[2], ARGV[3] s:find(p) s:gmatch(p)() return s:gsub(p, s)",
          "return cjson.encode(cjson.decode(ARGV[1]))",
          "return cmsgpack.pack(cmsgpack.unpack(ARGV[1]))",
          "return struct.unpack(ARGV[2], ARGV[3]), struct.pack(ARGV[2], 1, -2, 3, 4, 5, 6)",
          "return string.format(ARGV[2], tonumber(ARGV[3]) or ARGV[3], -1.5)");

  private static final List<Chunk> CHUNKS =
      USES.stream().map(source -> Chunk.compile(source, "@fuzz")).toList();

  private LuaFuzzTarget() {}

  public static void fuzzerTestOneInput(byte[] input) {
    if (input.length > 0) {
      completes(Math.floorMod(input[0], USES.size()), Values.string(input).substring(1));
    }
  }

  /** Whether the input was used without a Lua error or a limit. */
  static boolean completes(int use, String input) {
    String[] parts = (input + "\t").split("\t", 3);
    Budget budget = new Budget(50_000, 1 << 20);
    LuaTable arguments = LuaTable.of(Budget.unlimited(), List.of(input, parts[0], parts[1]));
    try {
      Sandbox.run(CHUNKS.get(use), Map.of("ARGV", arguments), budget, 1, null);
      return true;
    } catch (LuaError | LimitExceededException e) {
      return false;
    }
  }

  /** Valid input for each use, in the order of the uses. */
  static List<String> samples() {
    return List.of(
        "local t = {1, x = 'a', ...} for k, v in pairs(t) do t[k] = v .. #t end return t[1] + 0x1",
        "^(%a+)[^%d-f]-()%b()%f[%w](.?)%1*$\tab(c(d))eab*",
        "{\"a\": [1, -2.5e3, true, null, {}], \"b\": \"\\u00e9\\ud83d\\ude00\\n\"}",
        "\202\241a\223\001\315\001\000\300\241b\313\100\011\041\000\000\000\000\000",
        ">!4bi4Bc0sdx\tabcd1234\002xyname\000abcdefghijklmnop",
        "%-+8.3f|%#g%%\t12.5e3");
  }

  /** Writes a first corpus into the directory. */
  public static void main(String[] arguments) throws IOException {
    Path directory = Files.createDirectories(Path.of(arguments[0]));
    for (int use = 0; use < USES.size(); use++) {
      Files.write(directory.resolve("use" + use), Values.bytes((char) use + samples().get(use)));
    }
    RandomPrograms programs = new RandomPrograms(1);
    for (int i = 0; i < 300; i++) {
      String topic = RandomPrograms.TOPICS.get(i % RandomPrograms.TOPICS.size());
      Files.write(directory.resolve(topic + i), Values.bytes("\0" + programs.next(topic)));
    }
  }
}
