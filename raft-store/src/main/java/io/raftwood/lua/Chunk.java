package io.raftwood.lua;

/** A compiled script. Immutable: any number of runs and threads may share it. */
public final class Chunk {
  /** Time and memory of compiling are linear in the source, so this bounds both. */
  public static final int MAX_SOURCE_BYTES = 1 << 20;

  private final Prototype main;
  private final int sourceBytes;

  private Chunk(Prototype main, int sourceBytes) {
    this.main = main;
    this.sourceBytes = sourceBytes;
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

  /** Compiles when the callers have used as much of Java's stack as so many levels of syntax. */
  static Chunk compile(String source, String name, int nesting) {
    ChunkName chunkName = new ChunkName(Values.beforeNul(name));
    if (source.length() > MAX_SOURCE_BYTES) {
      throw new LuaError(
          chunkName.syntaxPosition(1) + "chunk is longer than " + MAX_SOURCE_BYTES + " bytes");
    }
    Parser parser = new Parser(new Lexer(source, chunkName), nesting);
    return new Chunk(new StatementParser(parser).chunk(), source.length());
  }

  public int sourceBytes() {
    return sourceBytes;
  }

  Closure instantiate() {
    return new Closure(main, new Cell[0]);
  }
}
