package io.raftwood.lua;

import java.util.ArrayList;
import java.util.List;

/** Collects the code of one function, and keeps track of its variables and its stack. */
final class FunctionBuilder {
  private static final int MAX_LOCALS = 200;
  private static final int MAX_UPVALUES = 60;
  private static final int MAX_SLOTS = 250;
  private static final int TOKENS_PER_STEP = 16;

  private final Parser parser;
  private final FunctionBuilder enclosing;
  private final int definedAtLine;
  private final List<Emitted> code = new ArrayList<>();

  /** The locals in scope. The index of each is its slot. */
  private final List<String> locals = new ArrayList<>();

  private final List<String> upvalues = new ArrayList<>();
  private final List<Integer> captures = new ArrayList<>();

  private int height;
  private int maxHeight;
  private OpenStatement statement;

  Prototype.Varargs varargs = Prototype.Varargs.DROPPED;

  /** Where {@code break} goes; null outside of loops. */
  Label loopExit;

  private record Emitted(Instruction instruction, int line) {}

  /** A statement whose price is known only once its tokens are counted. */
  private static final class OpenStatement {
    int pc;
    int locals;
    int tokens;
  }

  /** Opens a function inside the parser's present one. */
  FunctionBuilder(Parser parser, int definedAtLine) {
    this.parser = parser;
    this.enclosing = parser.function;
    this.definedAtLine = definedAtLine;
  }

  /** How many slots are in use. */
  int height() {
    return height;
  }

  int localCount() {
    return locals.size();
  }

  /**
   * Appends an instruction that changes the stack's height by {@code growth}, and returns its
   * index.
   */
  int emit(Instruction instruction, int growth) {
    return emit(instruction, growth, parser.previousLine());
  }

  int emit(Instruction instruction, int growth, int line) {
    code.add(new Emitted(instruction, line));
    height += growth;
    if (height >= MAX_SLOTS) {
      throw parser.error("function or expression too complex");
    }
    maxHeight = Math.max(maxHeight, height);
    return code.size() - 1;
  }

  void replace(int pc, Instruction instruction) {
    code.set(pc, new Emitted(instruction, code.get(pc).line()));
  }

  void place(Label label) {
    label.pc = code.size();
  }

  /** Begins a statement, a condition or a round of a loop: the units that are charged steps. */
  void beginStatement() {
    endStatement();
    height = locals.size();
    statement = new OpenStatement();
    statement.pc = emit(null, 0);
    statement.locals = locals.size();
  }

  void countToken() {
    if (statement != null) {
      statement.tokens++;
    }
  }

  private void endStatement() {
    if (statement != null) {
      int steps = 1 + statement.tokens / TOKENS_PER_STEP;
      replace(statement.pc, ControlInstructions.statement(steps, statement.locals));
    }
  }

  /** Checks that {@code more} further locals can be declared. */
  void checkLocals(int more) {
    checkLimit(locals.size() + more, MAX_LOCALS, "local variables");
  }

  /** Brings locals into scope, whose values are the next on the stack. */
  void declare(List<String> names) {
    checkLocals(names.size());
    locals.addAll(names);
    names.forEach(parser::enterScope);
    maxHeight = Math.max(maxHeight, locals.size());
  }

  /** Ends the scope of all but the first locals. */
  void closeScope(int remaining) {
    while (locals.size() > remaining) {
      parser.leaveScope(locals.removeLast());
    }
  }

  Expression resolve(String name) {
    if (!parser.isInScope(name)) {
      return new Expression.Assignable(
          new Variable("global", name),
          0,
          DataInstructions.loadGlobal(name),
          DataInstructions.STORE_GLOBAL);
    }
    int slot = locals.lastIndexOf(name);
    if (slot >= 0) {
      return new Expression.Assignable(
          new Variable("local", name),
          0,
          new DataInstructions.LoadLocal(slot),
          DataInstructions.storeLocal(slot));
    }
    int index = upvalue(name);
    return new Expression.Assignable(
        new Variable("upvalue", name),
        0,
        DataInstructions.loadUpvalue(index),
        DataInstructions.storeUpvalue(index));
  }

  /** The index of the upvalue for a local of an enclosing function. It is added if need be. */
  private int upvalue(String name) {
    int index = upvalues.indexOf(name);
    if (index >= 0) {
      return index;
    }
    int slot = enclosing.locals.lastIndexOf(name);
    captures.add(slot >= 0 ? slot : ~enclosing.upvalue(name));
    upvalues.add(name);
    checkLimit(upvalues.size(), MAX_UPVALUES, "upvalues");
    return upvalues.size() - 1;
  }

  void checkLimit(int count, int limit, String what) {
    if (count > limit) {
      String function = enclosing == null ? "main function" : "function at line " + definedAtLine;
      throw parser.limitError(function + " has more than " + limit + " " + what);
    }
  }

  /** Leaves exactly one value of the expression on the stack, and returns what it is called. */
  Variable push(Expression expression) {
    if (expression instanceof Expression.Assignable assignable) {
      emit(assignable.load(), 1 - assignable.operands());
    } else {
      pushSeveral(expression, 1);
    }
    return expression.variable();
  }

  /** Pushes {@code wanted} values of a call or of {@code ...}; false for other expressions. */
  boolean pushSeveral(Expression expression, int wanted) {
    int values = wanted == CallStack.ALL ? 1 : wanted;
    if (expression instanceof Expression.Call call) {
      emit(
          ControlInstructions.call(call.slot(), wanted, call.function()),
          call.slot() + values - height,
          call.line());
      return true;
    }
    if (expression instanceof Expression.Varargs) {
      emit(DataInstructions.loadVarargs(wanted), values);
      return true;
    }
    return false;
  }

  /** Leaves all values of the last expression of a list. */
  void pushAll(Expression expression) {
    if (!pushSeveral(expression, CallStack.ALL)) {
      push(expression);
    }
  }

  /** Completes the function, and makes the enclosing one the parser's present one. */
  Prototype finish(int parameters) {
    endStatement();
    emit(ControlInstructions.truncate(0), 0);
    emit(ControlInstructions.returnFrom(0), 0);
    closeScope(0);
    parser.function = enclosing;
    return new Prototype(
        parser.chunkName(),
        Formula.fuse(code.stream().map(Emitted::instruction).toArray(Instruction[]::new)),
        code.stream().mapToInt(Emitted::line).toArray(),
        parameters,
        varargs,
        maxHeight + 1,
        captures.stream().mapToInt(Integer::intValue).toArray());
  }
}
