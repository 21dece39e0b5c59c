package io.raftwood.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.lua.library.Sandbox;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SandboxTest {
  @Test
  void hostFunctionsGetArgumentsAndTheHost() {
    Budget budget = Budget.standard();
    HostFunction echo = args -> new Object[] {args.host(), args.string(1)};
    Map<String, Object> globals = Map.of("echo", echo, "KEYS", LuaTable.of(budget, List.of("k")));
    Chunk chunk = Chunk.compile("local a, b = echo(7) return a .. b .. _G.KEYS[1]", "@p");

    assertThat(Sandbox.run(chunk, globals, budget, 1, "host")).isEqualTo("host7k");
  }

  @Test
  void anErrorNamesItsChunkAndLine() {
    assertThatThrownBy(() -> Programs.run("local t\n\nreturn t.x", Budget.standard()))
        .isInstanceOfSatisfying(
            LuaError.class,
            error ->
                assertThat(List.of(error.value(), error.chunkName(), error.line()))
                    .containsExactly("p:3: attempt to index local 't' (a nil value)", "@p", 3));
  }

  @Test
  void anErrorOfAHostFunctionHasItsCallersLine() {
    assertThatThrownBy(() -> Programs.run("\nerror({})", Budget.standard()))
        .isInstanceOfSatisfying(LuaError.class, error -> assertThat(error.line()).isEqualTo(2));
  }

  @Test
  void otherExceptionsOfTheHostPassThroughScripts() {
    RuntimeException abort = new IllegalStateException();
    HostFunction fail =
        args -> {
          throw abort;
        };
    Chunk chunk =
        Chunk.compile("pcall(coroutine.wrap(function() xpcall(fail, tostring) end))", "@p");

    assertThatThrownBy(() -> Sandbox.run(chunk, Map.of("fail", fail), Budget.standard(), 1, null))
        .isSameAs(abort);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x = 1",
        "function f() end",
        "_G.x = 1",
        "rawset(_G, 'x', 1)",
        "setmetatable(_G, nil)",
        "getmetatable(_G).__index = nil",
        "string.len = nil",
        "getmetatable('').__index = {}",
        "table.insert(math, 1)",
        "setmetatable(cjson, {})",
        "setmetatable({}, {__newindex = bit}).x = 1",
        "loadstring('x = 1')()"
      })
  void whatRunsShareCannotBeChanged(String source) {
    assertThat(Programs.show(source)).contains("Attempt to modify a readonly table");
  }

  @ParameterizedTest
  @ValueSource(strings = {"os", "io", "debug", "require", "dofile", "print", "setfenv", "newproxy"})
  void thereIsNoWayOut(String name) {
    assertThat(Programs.show("return " + name)).contains("nonexistent global variable '" + name);
  }

  @Test
  void nothingOutlivesARun() {
    String source =
        """
        local before = cjson.encode(1 / 3) .. math.random() .. tostring({})
        cjson.encode_number_precision(3)
        math.randomseed(5)
        return before\
        """;

    assertThat(Programs.show(source)).startsWith("\"0.33333").isEqualTo(Programs.show(source));
  }

  @Test
  void theSeedDecidesRandomNumbers() {
    Chunk chunk = Chunk.compile("return math.random(10)", "@p");

    assertThat(
            IntStream.range(0, 100)
                .mapToObj(seed -> Sandbox.run(chunk, Map.of(), Budget.standard(), seed, null))
                .distinct())
        .hasSize(10);
  }

  @Test
  void randomProgramsEndInAResultOrALuaError() {
    RandomPrograms programs = new RandomPrograms(1);
    for (String topic : RandomPrograms.TOPICS) {
      for (int i = 0; i < 200; i++) {
        String program = programs.next(topic);
        assertThat(Programs.show(program)).as(program).doesNotContain(" near '");
      }
    }
  }
}
