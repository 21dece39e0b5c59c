package io.raftwood.lua;

import java.util.List;
import java.util.Set;

/** Splits a source into tokens. */
final class Lexer {
  private static final int END = -1;
  private static final Set<String> KEYWORDS =
      Set.of(
          ("and break do else elseif end false for function if in local nil not or repeat return"
                  + " then true until while")
              .split(" "));
  private static final List<String> LONG_SYMBOLS = List.of("...", "..", "==", "~=", "<=", ">=");
  private static final String ESCAPE_LETTERS = "abfnrtv";
  private static final String ESCAPED = "\007\b\f\n\r\t\013";

  private final String source;
  private final ChunkName chunkName;
  private int position;
  private int line = 1;
  private int tokens;

  Lexer(String source, ChunkName chunkName) {
    this.source = source;
    this.chunkName = chunkName;
  }

  ChunkName chunkName() {
    return chunkName;
  }

  /** The line on which the latest token ended. */
  int line() {
    return line;
  }

  LuaError error(String message) {
    return new LuaError(chunkName.syntaxPosition(line) + message);
  }

  LuaError error(String message, String near) {
    return error(message + " near '" + Values.beforeNul(near) + "'");
  }

  int tokens() {
    return tokens;
  }

  Token next() {
    tokens++;
    skipSpaceAndComments();
    int c = peek(0);
    if (c == END) {
      return Token.of(Token.END);
    } else if (Ascii.isDigit(peek(c == '.' ? 1 : 0))) {
      return number();
    } else if (isNameCharacter(c)) {
      String name = source.substring(position, skipNameCharacters());
      return KEYWORDS.contains(name) ? Token.of(name) : new Token(Token.NAME, name, null);
    } else if (c == '"' || c == '\'') {
      return quotedString();
    }
    return c == '[' && (peek(1) == '[' || peek(1) == '=') ? longString() : symbol();
  }

  private int peek(int ahead) {
    return position + ahead < source.length() ? source.charAt(position + ahead) : END;
  }

  private boolean atNewline() {
    return peek(0) == '\n' || peek(0) == '\r';
  }

  private void skipNewline() {
    int first = source.charAt(position++);
    if (atNewline() && peek(0) != first) {
      position++;
    }
    line++;
  }

  private void skipSpaceAndComments() {
    while (true) {
      if (atNewline()) {
        skipNewline();
      } else if (Ascii.isSpace(peek(0))) {
        position++;
      } else if (source.startsWith("--", position)) {
        position += 2;
        skipComment();
      } else {
        return;
      }
    }
  }

  private void skipComment() {
    if (peek(0) == '[' && peek(1 + bracketLevel()) == '[') {
      longText("comment");
      return;
    }
    while (peek(0) != END && !atNewline()) {
      position++;
    }
  }

  private static boolean isNameCharacter(int c) {
    return Ascii.isAlphanumeric(c) || c == '_';
  }

  private int skipNameCharacters() {
    while (isNameCharacter(peek(0))) {
      position++;
    }
    return position;
  }

  private Token symbol() {
    for (String symbol : LONG_SYMBOLS) {
      if (source.startsWith(symbol, position)) {
        position += symbol.length();
        return Token.of(symbol);
      }
    }
    char c = source.charAt(position++);
    String kind = String.valueOf(c);
    return new Token(kind, Ascii.isControl(c) ? "char(" + (int) c + ")" : kind, null);
  }

  private Token number() {
    int start = position;
    while (Ascii.isDigit(peek(0)) || peek(0) == '.') {
      position++;
    }
    if (Ascii.toLower(peek(0)) == 'e' && (peek(1) == '+' || peek(1) == '-')) {
      position += 2;
    }
    String text = source.substring(start, skipNameCharacters());
    Double value = Numbers.parse(text);
    if (value == null) {
      throw error("malformed number", text);
    }
    return new Token(Token.NUMBER, text, value);
  }

  private Token quotedString() {
    char quote = source.charAt(position++);
    StringBuilder text = new StringBuilder().append(quote);
    while (peek(0) != quote) {
      if (peek(0) == END || atNewline()) {
        throw error("unfinished string", peek(0) == END ? Token.END : text.toString());
      }
      char c = source.charAt(position++);
      if (c != '\\') {
        text.append(c);
      } else if (peek(0) != END) {
        text.append(escape(text));
      }
    }
    position++;
    String value = text.substring(1);
    return new Token(Token.STRING, text.append(quote).toString(), value);
  }

  private char escape(StringBuilder soFar) {
    if (atNewline()) {
      skipNewline();
      return '\n';
    }
    if (!Ascii.isDigit(peek(0))) {
      char c = source.charAt(position++);
      int letter = ESCAPE_LETTERS.indexOf(c);
      return letter < 0 ? c : ESCAPED.charAt(letter);
    }
    int code = 0;
    for (int digits = 0; digits < 3 && Ascii.isDigit(peek(0)); digits++) {
      code = code * 10 + source.charAt(position++) - '0';
    }
    if (code > 255) {
      throw error("escape sequence too large", soFar.toString());
    }
    return (char) code;
  }

  /** How many equals signs follow the bracket at the position. */
  private int bracketLevel() {
    int level = 0;
    while (peek(1 + level) == '=') {
      level++;
    }
    return level;
  }

  private Token longString() {
    String equalsSigns = "=".repeat(bracketLevel());
    if (peek(1 + equalsSigns.length()) != '[') {
      throw error("invalid long string delimiter", "[" + equalsSigns);
    }
    String value = longText("string");
    return new Token(
        Token.STRING, "[" + equalsSigns + "[" + value + "]" + equalsSigns + "]", value);
  }

  private String longText(String what) {
    int level = bracketLevel();
    position += level + 2;
    if (atNewline()) {
      skipNewline();
    }
    StringBuilder text = new StringBuilder();
    while (peek(0) != ']' || bracketLevel() != level || peek(1 + level) != ']') {
      if (peek(0) == END) {
        throw error("unfinished long " + what, Token.END);
      } else if (atNewline()) {
        skipNewline();
        text.append('\n');
      } else {
        text.append(source.charAt(position++));
      }
    }
    position += level + 2;
    return text.toString();
  }
}
