package io.raftwood.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.lua.LimitExceededException.Limit;
import java.math.BigInteger;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptLimitsTest {
  private static final long STEPS = 200_000;
  private static final long BYTES = 4 << 20;

  /** Below 512 KiB, so that a stack of that size also holds the callers and host functions. */
  private static final int SMALL_STACK = 384 << 10;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while true do end",
        "repeat until false",
        "for i = 1, 1, 0 do end",
        "for _ in type do end",
        "local function f() return f() end f()",
        "while true do pcall(function() while true do end end) end",
        "xpcall(error, function() while true do end end)",
        "coroutine.resume(coroutine.create(function() while true do end end))",
        "load(function() while true do end end)",
        "string.find(('a'):rep(50), ('a*'):rep(20) .. 'b')",
        "string.find(('('):rep(2000), '%b()')",
        "string.find(('a'):rep(1e5), ('a'):rep(1e4) .. 'b', 1, true)",
        "string.find(('a'):rep(1e3), '[' .. ('b'):rep(1e4) .. ']')",
        "string.gsub(('a'):rep(1e3), 'b?', ('%0'):rep(1e3))",
        "table.insert({}, -2e9, 1)",
        "local t = {} for i = 1, 1e3 do t[-i] = i end for i = 1, 200 do table.insert(t, -1e3, 1) end",
        "table.sort({1, 2}, function() while true do end end)",
        "local a, b = ('a'):rep(1e6), ('a'):rep(1e6) for i = 1, 20 do local same = a == b end",
        "local t, key = {}, ('a'):rep(1e6) for i = 1, 20 do t[key] = i end",
        "local s = (' '):rep(1e5) for i = 1, 3 do tonumber(s) end",
        "local t = {} for i = 1, 2e4 do t[i] = i end while next(t) do t[next(t)] = nil end",
        "local t = {} t[1], t[2], t[3], t[4] = t, t, t, t cmsgpack.pack(t)",
        "cjson.encode_sparse_array(false, 0) cjson.encode({[2e9] = 1})",
        "for i = 1, 500 do tostring(1e-300) end"
      })
  void workEndsAtTheLimitOfSteps(String source) {
    assertEndsAt(Limit.STEPS, source);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "local s = 'x' while true do s = s .. s end",
        "pcall(string.rep, 'xx', 2 ^ 31 - 1)",
        "local t while true do t = {t} end",
        "local t = {} for i = 1, 1e9 do t[-i] = i end",
        "local f while true do local g = f f = function() return g end end",
        "while true do coroutine.create(function() end) end",
        "local function f(...) return 1 + f(1, ...) end f()",
        "local s = ('x'):rep(1e4) s:gsub('.', s)",
        "local s = ('x'):rep(1e5) while true do pcall(error, s) end",
        "table.concat({1, 2, 3, 4, 5, 6}, ('x'):rep(1e6))",
        "local t = {('x'):rep(1e4)} for i = 1, 30 do t = {t, t} end cjson.encode(t)",
        "cjson.decode_max_depth(1e9) cjson.decode(('['):rep(1e5))",
        "local s = ('x'):rep(1e3) local t = {} for i = 1, 1e4 do t[i] = s:upper() end"
      })
  void memoryEndsAtTheLimitOfBytes(String source) {
    assertEndsAt(Limit.BYTES, source);
  }

  private static void assertEndsAt(Limit limit, String source) {
    assertThatThrownBy(() -> Programs.run(source, new Budget(STEPS, BYTES)))
        .isInstanceOfSatisfying(
            LimitExceededException.class, e -> assertThat(e.limit()).isEqualTo(limit));
  }

  @Test
  void aRunMayUseItsBudgetExactly() {
    String source = "return ('x'):rep(10)";
    Budget used = Budget.standard();
    Programs.run(source, used);

    assertThat(Programs.run(source, new Budget(used.steps(), used.bytes()))).isNotNull();
    assertThatThrownBy(() -> Programs.run(source, new Budget(used.steps() - 1, used.bytes())))
        .hasMessageEndingWith("steps");
    assertThatThrownBy(() -> Programs.run(source, new Budget(used.steps(), used.bytes() - 1)))
        .hasMessageEndingWith("allocated bytes");
  }

  @Test
  void aLongStatementCostsMoreSteps() {
    Budget budget = Budget.standard();
    Programs.run("return 1" + " + 1".repeat(8000), budget);

    assertThat(budget.steps()).isGreaterThan(1000);
  }

  @Test
  void addingAndRemovingInTurnDoesNotRehashEachTime() {
    String source =
        """
        local queue = {}
        for i = 1, 1024 do queue['k' .. i] = i end
        for i = 1, 20000 do queue['k' .. i], queue['k' .. i + 1024] = nil, i end
        return queue.k21024\
        """;

    assertThat(Programs.run(source, Budget.standard())).isEqualTo(20000.0);
  }

  /** If each lookup compared the boolean with all these keys, the run would take many minutes. */
  @Test
  void aBooleanKeyIsNotSearchedAmongNumbersWithItsHashCode() {
    long inverseOfMixer =
        BigInteger.valueOf(0x9E3779B97F4A7C15L).modInverse(BigInteger.TWO.pow(64)).longValue();
    StringBuilder source = new StringBuilder("local t = {} for _, key in ipairs{");
    for (long high = 1; high <= 20_000; high++) {
      long bits = (high << 32 | high ^ Boolean.hashCode(true)) * inverseOfMixer;
      double key = Double.longBitsToDouble(bits ^ bits >>> 32);
      source.append(Double.isFinite(key) ? key : 0).append(',');
    }
    source.append("} do t[key] = 1 end for i = 1, 1e6 do local x = t[true] end return t[true]");

    assertThat(Programs.run(source.toString(), Budget.standard())).isNull();
  }

  @Test
  void aSourceHasALargestSize() {
    String largest = " ".repeat(Chunk.MAX_SOURCE_BYTES);

    assertThat(Chunk.compile(largest, "@p").heapBytes()).isGreaterThanOrEqualTo(largest.length());
    assertThatThrownBy(() -> Chunk.compile(largest + " ", "@p"))
        .hasMessage("p:1: chunk is longer than 1048576 bytes");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"(", "{", "{x=", "f(", "f{", "a:b(", "t[", "- ", "2^", "function() return "})
  void deepSyntaxFitsASmallStack(String opening) throws Exception {
    assertThat(onSmallStack("return " + opening.repeat(5000)))
        .containsPattern("too (many|complex)");
  }

  /** Each way of nesting goes as deep as it may, and at every level does the deepest leaf work. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "error(select(2, pcall(f)), 0)",
        "xpcall(f, type) error('stack overflow')",
        "coroutine.wrap(f)()",
        "string.gsub('a', 'a', f)",
        "string.gsub('a', 'a', setmetatable({}, {__index = f}))",
        "table.sort({1, 2}, f)",
        "error(select(2, load(f)), 0)",
        "local x = setmetatable({}, {__concat = f}) .. 'x'",
        "local o = setmetatable({}, {__lt = f}) table.sort({o, o})",
        "tostring(setmetatable({}, {__tostring = f}))"
      })
  void deepCallsFitASmallStack(String recursion) throws Exception {
    String source =
        """
        local depth, cycle = 0, {}
        cycle[1] = cycle
        local function f()
          depth = depth + 1
          if depth > 55 then
            pcall(string.find, ('a'):rep(300), ('a?'):rep(300))
            pcall(cmsgpack.unpack, ('\\145'):rep(300))
            pcall(cjson.decode, ('['):rep(2000))
            pcall(cjson.encode, cycle)
            loadstring('return ' .. ('f{'):rep(300))
          end
          %s
        end
        return select(2, pcall(f)):sub(-16), depth > 55\
        """;

    assertThat(onSmallStack(source.formatted(recursion)))
        .contains("stack overflow")
        .endsWith("true");
  }

  @Test
  void recursionInLuaUsesNoJavaStack() throws Exception {
    String source = "local function f(n) return n == 0 and 0 or 1 + f(n - 1) end return f(%d)";

    assertThat(onSmallStack(source.formatted(19_000))).isEqualTo("19000");
    assertThat(onSmallStack(source.formatted(21_000))).isEqualTo("error \"p:1: stack overflow\"");
  }

  private static String onSmallStack(String source) throws Exception {
    FutureTask<String> run = new FutureTask<>(() -> Programs.show(source));
    new Thread(null, run, "small stack", SMALL_STACK).start();
    return run.get();
  }
}
