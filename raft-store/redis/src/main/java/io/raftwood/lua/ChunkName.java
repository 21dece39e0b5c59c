package io.raftwood.lua;

/** The name of a chunk: {@code @file}, {@code =literal}, or else the source itself. */
record ChunkName(String name) {
  private static final int RUNTIME_WIDTH = 60;
  private static final int SYNTAX_WIDTH = 80;

  String runtimePosition(int line) {
    return shortened(RUNTIME_WIDTH) + ":" + line + ": ";
  }

  String syntaxPosition(int line) {
    return shortened(SYNTAX_WIDTH) + ":" + line + ": ";
  }

  private String shortened(int width) {
    if (name.startsWith("=")) {
      return name.substring(1, Math.min(name.length(), width));
    }
    if (name.startsWith("@")) {
      int tail = name.length() - (width - 8);
      return tail > 1 ? "..." + name.substring(tail) : name.substring(1);
    }
    int end = 0;
    while (end < Math.min(name.length(), width - 17) && "\r\n".indexOf(name.charAt(end)) < 0) {
      end++;
    }
    return "[string \"" + name.substring(0, end) + (end < name.length() ? "..." : "") + "\"]";
  }
}
