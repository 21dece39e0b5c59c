package io.raftwood.lua;

import java.util.HashMap;
import java.util.Map;

/** The state that the statement and expression parsers share: tokens and the open function. */
final class Parser {
  private static final int MAX_LEVELS = 200;

  private final Lexer lexer;

  /** How many locals of each name are in scope, so that a global is known without a search. */
  private final Map<String, Integer> declarations = new HashMap<>();

  private Token token;
  private Token lookahead;
  private int previousLine = 1;
  private int nesting;

  /** The innermost function that is being compiled. */
  FunctionBuilder function;

  Parser(Lexer lexer, int nesting) {
    this.lexer = lexer;
    this.nesting = nesting;
    this.token = lexer.next();
  }

  ChunkName chunkName() {
    return lexer.chunkName();
  }

  String kind() {
    return token.kind();
  }

  boolean at(String kind) {
    return token.kind().equals(kind);
  }

  boolean isFollowedBy(String kind) {
    if (lookahead == null) {
      lookahead = lexer.next();
    }
    return lookahead.kind().equals(kind);
  }

  int line() {
    return lexer.line();
  }

  /** The line of the token that was consumed last. */
  int previousLine() {
    return previousLine;
  }

  Token advance() {
    Token consumed = token;
    previousLine = lexer.line();
    token = lookahead == null ? lexer.next() : lookahead;
    lookahead = null;
    function.countToken();
    return consumed;
  }

  boolean accept(String kind) {
    boolean found = at(kind);
    if (found) {
      advance();
    }
    return found;
  }

  Token expect(String kind) {
    if (!at(kind)) {
      throw error("'" + kind + "' expected");
    }
    return advance();
  }

  void expectClosing(String closing, String opening, int openingLine) {
    if (!at(closing) && openingLine != line()) {
      throw error(
          "'" + closing + "' expected (to close '" + opening + "' at line " + openingLine + ")");
    }
    expect(closing);
  }

  String name() {
    return expect(Token.NAME).text();
  }

  void enterScope(String name) {
    declarations.merge(name, 1, Integer::sum);
  }

  void leaveScope(String name) {
    declarations.merge(name, -1, Integer::sum);
  }

  boolean isInScope(String name) {
    return declarations.getOrDefault(name, 0) > 0;
  }

  /** Begins a nested block or expression, whose depth is limited to protect Java's stack. */
  void descend() {
    if (++nesting > MAX_LEVELS) {
      throw limitError("chunk has too many syntax levels");
    }
  }

  void ascend() {
    nesting--;
  }

  LuaError error(String message) {
    return at("\0") ? lexer.error(message) : lexer.error(message, token.text());
  }

  LuaError limitError(String message) {
    return lexer.error(message);
  }
}
