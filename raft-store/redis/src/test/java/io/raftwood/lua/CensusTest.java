package io.raftwood.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Garbage stops counting as memory, and nothing that a script can still reach does. */
@Tag("compute")
class CensusTest {
  private static final String MIB = "local function mib() return string.rep('x', 2^20) end ";

  private static Budget budget() {
    return new Budget(50_000_000, 16 << 20).collecting();
  }

  private static void assertEndsAt(LimitExceededException.Limit limit, String source) {
    assertThatThrownBy(() -> Programs.run(MIB + source, budget()))
        .isInstanceOfSatisfying(
            LimitExceededException.class, e -> assertThat(e.limit()).isEqualTo(limit));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "local s = mib()",
        "local t = {} t.self = t t[1] = mib()",
        "local s = mib() local f = function() return s end",
        "assert(pcall(function() for i = 1, 20 do local s = mib() end end))",
        "coroutine.wrap(function() for i = 1, 20 do local s = mib() end coroutine.yield(mib()) end)()",
        "for word in mib():gmatch('x') do break end",
        "pcall(error, mib())"
      })
  void garbageIsGivenBack(String statement) {
    assertThat(
            Programs.run(
                MIB + "local kept = {mib()} for i = 1, 24 do " + statement + " end return #kept[1]",
                budget()))
        .isEqualTo((double) (1 << 20));
  }

  /** Each expression hides a mebibyte in a value that the script keeps. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{[mib()] = 1}",
        "(function() local t, k = {}, mib() t[k] = 1 t[k] = nil return t end)()",
        "setmetatable({}, {mib()})",
        "(function(s) return function() return s end end)(mib())",
        "mib():gmatch('y')",
        "(function() local c = coroutine.wrap(function(s) coroutine.yield() end) c(mib()) return c end)()",
        "(function() local c = coroutine.create(function(...) coroutine.yield() end)"
            + " coroutine.resume(c, mib()) return c end)()",
        "(function(s) return coroutine.create(function() return s end) end)(mib())",
        "loadstring('return [[' .. string.rep('x', 2^14) .. ']]')",
        "tostring({mib()})"
      })
  void whatIsReachableCounts(String expression) {
    assertEndsAt(
        LimitExceededException.Limit.BYTES,
        "local kept = {} for i = 1, 24 do kept[i] = " + expression + " end");
  }

  /** Each level holds a mebibyte that only Java refers to. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "string.gsub('ab', '.', function(c) if c == 'a' then return mib() end deeper(n - 1) end)",
        "xpcall(function() error(mib(), 0) end, function(e) e = nil deeper(n - 1) end)",
        "local first load(function() if not first then first = 1 return mib() end deeper(n - 1) end)",
        "local x = mib() .. setmetatable({}, {__concat = function(a) a = nil deeper(n - 1) end})"
      })
  void whatACallbacksCallerHoldsCounts(String call) {
    assertEndsAt(
        LimitExceededException.Limit.BYTES,
        "local function deeper(n) if n > 0 then " + call + " end end deeper(24)");
  }

  @Test
  void endlessGarbageEndsAtTheLimitOfSteps() {
    assertEndsAt(LimitExceededException.Limit.STEPS, "while true do local s = mib() end");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cjson.encode(s)", "string.format('%q', s)", "s:upper()", "s:reverse()"})
  void workOnEachCharacterIsCharged(String call) {
    Budget budget = budget();
    Programs.run(MIB + "local s = mib() return #" + call, budget);
    assertThat(budget.steps()).isGreaterThanOrEqualTo(1 << 18);
  }

  @Test
  void theCountsAreFixed() {
    Budget budget = budget();
    Programs.run(
        "local t = {} for i = 1, 1e5 do t[i % 100] = {i .. '', function() return i end} end",
        budget);
    assertThat(List.of(budget.steps(), budget.bytes())).containsExactly(701_057L, 3_044_054L);
  }
}
