package io.raftwood.lua;

/** A compiled script. Immutable: any number of runs and threads may share it. */
public final class Chunk {
  /** Time and memory of compiling are linear in the source, so this bounds both. */
  public static final int MAX_SOURCE_BYTES = 1 << 20;

  /**
   * The most that a token takes once it is compiled, beside its text; a token has a byte or more.
   */
  public static final int TOKEN_HEAP_BYTES = 64;

  private final Prototype main;
  private final long heapBytes;

  private Chunk(Prototype main, long heapBytes) {
    this.main = main;
    this.heapBytes = heapBytes;
  }

  /**
   * Compiles a source, which has one character for each byte.
   *
   * @param name as in messages, after {@code @} or {@code =}
   * @throws LuaError if the source is no valid Lua, or passes a limit of the compiler
   */
  public static Chunk compile(String source, String name) {
    return compile(source, name, 0);
  }

  /** Compiles with {@code nesting} syntax levels already used up by the callers' Java frames. */
  static Chunk compile(String source, String name, int nesting) {
    ChunkName chunkName = new ChunkName(Values.beforeNul(name));
    if (source.length() > MAX_SOURCE_BYTES) {
      throw new LuaError(
          chunkName.syntaxPosition(1) + "chunk is longer than " + MAX_SOURCE_BYTES + " bytes");
    }
    Lexer lexer = new Lexer(source, chunkName);
    Prototype main = new StatementParser(new Parser(lexer, nesting)).chunk();
    return new Chunk(main, source.length() + (long) TOKEN_HEAP_BYTES * lexer.tokens());
  }

  /** An upper bound on the chunk's heap size. */
  public long heapBytes() {
    return heapBytes;
  }

  Closure instantiate() {
    return new Closure(main, new Cell[0]);
  }
}
