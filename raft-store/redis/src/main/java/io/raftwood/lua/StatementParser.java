package io.raftwood.lua;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Compiles statements and function bodies in one pass. */
final class StatementParser {
  private static final int MAX_TARGETS = 200;
  private static final Set<String> BLOCK_ENDS = Set.of("else", "elseif", "end", "until", Token.END);

  /** The hidden locals of a {@code for} loop, under a name that no script can write. */
  private static final List<String> LOOP_STATE = List.of("(for)", "(for)", "(for)");

  private final Parser parser;
  private final ExpressionParser expressions;

  StatementParser(Parser parser) {
    this.parser = parser;
    this.expressions = new ExpressionParser(parser, this);
  }

  Prototype chunk() {
    parser.function = new FunctionBuilder(parser, 0);
    parser.function.varargs = Prototype.Varargs.KEPT;
    statements();
    parser.expect(Token.END);
    return parser.function.finish(0);
  }

  /** Compiles parameters and body, and leaves the closure on the stack. */
  void functionBody(boolean method, int line) {
    FunctionBuilder function = new FunctionBuilder(parser, line);
    parser.function = function;
    parser.expect("(");
    if (method) {
      function.declare(List.of("self"));
    }
    if (!parser.at(")")) {
      parameters(function);
    }
    int parameters = function.localCount();
    if (function.varargs != Prototype.Varargs.DROPPED) {
      function.declare(List.of("arg"));
    }
    parser.expect(")");
    statements();
    parser.expectClosing("end", "function", line);
    Prototype prototype = function.finish(parameters);
    parser.function.emit(DataInstructions.newClosure(prototype), 1);
  }

  private void parameters(FunctionBuilder function) {
    do {
      if (parser.accept("...")) {
        function.varargs = Prototype.Varargs.IN_TABLE;
        return;
      }
      if (!parser.at(Token.NAME)) {
        throw parser.error("<name> or '...' expected");
      }
      function.declare(List.of(parser.name()));
    } while (parser.accept(","));
  }

  private void statements() {
    parser.descend();
    boolean last = false;
    while (!last && !BLOCK_ENDS.contains(parser.kind())) {
      last = parser.at("return") || parser.at("break");
      parser.function.beginStatement();
      statement(parser.line());
      parser.accept(";");
    }
    parser.ascend();
  }

  private void block() {
    int locals = parser.function.localCount();
    statements();
    parser.function.closeScope(locals);
  }

  private void statement(int line) {
    switch (parser.kind()) {
      case "if" -> ifStatement(line);
      case "while", "repeat", "for" -> loop(line);
      case "do" -> {
        parser.advance();
        block();
        parser.expectClosing("end", "do", line);
      }
      case "function" -> functionStatement(line);
      case "local" -> localStatement();
      case "return" -> returnStatement();
      case "break" -> breakStatement();
      default -> callOrAssignment();
    }
  }

  private void ifStatement(int line) {
    FunctionBuilder function = parser.function;
    Label end = new Label();
    conditionalBlock(end);
    while (parser.at("elseif")) {
      function.beginStatement();
      conditionalBlock(end);
    }
    if (parser.accept("else")) {
      block();
    }
    parser.expectClosing("end", "if", line);
    function.place(end);
  }

  private void conditionalBlock(Label end) {
    Label otherwise = new Label();
    parser.advance();
    condition(otherwise);
    parser.expect("then");
    block();
    parser.function.emit(ControlInstructions.jump(end), 0);
    parser.function.place(otherwise);
  }

  private void condition(Label otherwise) {
    expressions.value();
    parser.function.emit(ControlInstructions.jumpIfFalse(otherwise), -1);
  }

  private void loop(int line) {
    FunctionBuilder function = parser.function;
    Label outerExit = function.loopExit;
    int locals = function.localCount();
    function.loopExit = new Label();
    switch (parser.advance().kind()) {
      case "while" -> {
        Label round = beginRound();
        condition(function.loopExit);
        loopBody(round, "while", line);
      }
      case "repeat" -> {
        Label round = beginRound();
        statements();
        parser.expectClosing("until", "repeat", line);
        function.beginStatement();
        condition(round);
      }
      default -> forLoop(line);
    }
    function.place(function.loopExit);
    function.closeScope(locals);
    function.loopExit = outerExit;
  }

  private Label beginRound() {
    Label round = new Label();
    parser.function.place(round);
    parser.function.beginStatement();
    return round;
  }

  private void loopBody(Label round, String keyword, int line) {
    parser.expect("do");
    statements();
    parser.function.emit(ControlInstructions.jump(round), 0);
    parser.expectClosing("end", keyword, line);
  }

  private void forLoop(int line) {
    List<String> names = new ArrayList<>(List.of(parser.name()));
    Label round;
    if (parser.accept("=")) {
      round = numericFor();
    } else if (parser.at(",") || parser.at("in")) {
      moreNames(names);
      round = genericFor(names.size());
    } else {
      throw parser.error("'=' or 'in' expected");
    }
    parser.function.declare(names);
    loopBody(round, "for", line);
  }

  private Label numericFor() {
    FunctionBuilder function = parser.function;
    int slot = function.height();
    expressions.value();
    parser.expect(",");
    expressions.value();
    if (parser.accept(",")) {
      expressions.value();
    } else {
      function.emit(new DataInstructions.Constant(1.0), 1);
    }
    function.emit(ControlInstructions.prepareNumericFor(slot), 0, parser.line());
    function.declare(LOOP_STATE);
    Label round = beginRound();
    function.emit(ControlInstructions.nextNumericFor(slot, function.loopExit), 1);
    return round;
  }

  private Label genericFor(int variables) {
    FunctionBuilder function = parser.function;
    int slot = function.height();
    parser.expect("in");
    int line = parser.line();
    expressions.adjustedList(LOOP_STATE.size());
    function.declare(LOOP_STATE);
    Label round = beginRound();
    for (int i = 0; i < LOOP_STATE.size(); i++) {
      function.emit(new DataInstructions.LoadLocal(slot + i), 1);
    }
    function.pushSeveral(
        new Expression.Call(slot + LOOP_STATE.size(), Variable.ITERATOR, line), variables);
    function.emit(ControlInstructions.nextGenericFor(slot, function.loopExit), 0);
    return round;
  }

  private void moreNames(List<String> names) {
    while (parser.accept(",")) {
      names.add(parser.name());
      parser.function.checkLocals(names.size());
    }
  }

  private void breakStatement() {
    parser.advance();
    if (parser.function.loopExit == null) {
      throw parser.error("no loop to break");
    }
    parser.function.emit(ControlInstructions.jump(parser.function.loopExit), 0);
  }

  private void returnStatement() {
    FunctionBuilder function = parser.function;
    int slot = function.height();
    parser.advance();
    if (!BLOCK_ENDS.contains(parser.kind()) && !parser.at(";")) {
      Expression last = expressions.list();
      if (last instanceof Expression.Call call && call.slot() == slot) {
        function.emit(ControlInstructions.tailCall(slot, call.function()), 0, call.line());
      } else {
        function.pushAll(last);
      }
    }
    function.emit(ControlInstructions.returnFrom(slot), 0);
  }

  private void functionStatement(int line) {
    parser.advance();
    Expression target = parser.function.resolve(parser.name());
    while (parser.at(".")) {
      target = expressions.field(target);
    }
    boolean method = parser.at(":");
    if (method) {
      target = expressions.field(target);
    }
    functionBody(method, line);
    parser.function.emit(assignable(target).store(), -1, line);
  }

  private void localStatement() {
    FunctionBuilder function = parser.function;
    int slot = function.height();
    parser.advance();
    if (parser.accept("function")) {
      function.declare(List.of(parser.name()));
      expressions.adjustTo(slot + 1);
      functionBody(false, parser.line());
      function.emit(DataInstructions.storeLocal(slot), -1);
      return;
    }
    List<String> names = new ArrayList<>(List.of(parser.name()));
    moreNames(names);
    if (parser.accept("=")) {
      expressions.adjustedList(names.size());
    } else {
      expressions.adjustTo(slot + names.size());
    }
    function.declare(names);
  }

  private void callOrAssignment() {
    FunctionBuilder function = parser.function;
    Expression first = expressions.suffixed();
    if (first instanceof Expression.Call) {
      function.pushSeveral(first, 0);
      return;
    }
    List<Expression.Assignable> targets = new ArrayList<>(List.of(assignable(first)));
    while (parser.accept(",")) {
      targets.add(assignable(expressions.suffixed()));
      function.checkLimit(targets.size(), MAX_TARGETS, "variables in assignment");
    }
    parser.expect("=");
    expressions.adjustedList(targets.size());
    for (int i = targets.size() - 1; i >= 0; i--) {
      function.emit(targets.get(i).store(), -1);
    }
  }

  private Expression.Assignable assignable(Expression expression) {
    if (expression instanceof Expression.Assignable assignable) {
      return assignable;
    }
    throw parser.error("syntax error");
  }
}
