package io.raftwood.lua;

/**
 * A token of the source.
 *
 * @param kind a keyword or symbol itself, or one of the constants
 * @param text as error messages show it
 * @param value of a number or string
 */
record Token(String kind, String text, Object value) {
  static final String NAME = "<name>";
  static final String NUMBER = "<number>";
  static final String STRING = "<string>";
  static final String END = "<eof>";

  static Token of(String kind) {
    return new Token(kind, kind, null);
  }
}
