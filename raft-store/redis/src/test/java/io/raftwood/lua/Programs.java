package io.raftwood.lua;

import io.raftwood.lua.library.Sandbox;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Runs programs for tests. */
final class Programs {
  /** A script that runs the program in its first argument, and describes the outcome. */
  static final String SHOW = resource("show.lua");

  private static final Chunk COMPILED_SHOW = Chunk.compile(SHOW, "@user_script");

  private Programs() {}

  static Object run(String source, Budget budget) {
    return Sandbox.run(Chunk.compile(source, "@p"), Map.of(), budget, 1, null);
  }

  static String show(String source) {
    return show(List.of(source), Budget.standard());
  }

  static String show(List<String> arguments, Budget budget) {
    Map<String, Object> globals = Map.of("ARGV", LuaTable.of(budget, arguments));
    return (String) Sandbox.run(COMPILED_SHOW, globals, budget, 1, null);
  }

  static String resource(String name) {
    try (InputStream in = Programs.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
