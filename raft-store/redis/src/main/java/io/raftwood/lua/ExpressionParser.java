package io.raftwood.lua;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compiles expressions in one pass, by precedence climbing. */
final class ExpressionParser {
  private static final int CONCATENATION = 4;
  private static final int UNARY = 7;
  private static final int ITEMS_PER_BATCH = 50;

  private static final Map<String, Integer> PRECEDENCE =
      precedences("or", "and", "< > <= >= == ~=", "..", "+ -", "* / %", "not", "^");

  private static final Map<String, Arithmetic> ARITHMETIC =
      Map.of(
          "+", Arithmetic.ADD,
          "-", Arithmetic.SUBTRACT,
          "*", Arithmetic.MULTIPLY,
          "/", Arithmetic.DIVIDE,
          "%", Arithmetic.MODULO,
          "^", Arithmetic.POWER);

  private static final Map<String, Instruction> COMPARISONS =
      Map.of(
          "==", DataInstructions.compare(Operators::equal),
          "~=", DataInstructions.compare((operators, a, b) -> !operators.equal(a, b)),
          "<", DataInstructions.compare(Operators::less),
          "<=", DataInstructions.compare(Operators::lessOrEqual),
          ">", DataInstructions.compare((operators, a, b) -> operators.less(b, a)),
          ">=", DataInstructions.compare((operators, a, b) -> operators.lessOrEqual(b, a)));

  private final Parser parser;
  private final StatementParser statements;

  ExpressionParser(Parser parser, StatementParser statements) {
    this.parser = parser;
    this.statements = statements;
  }

  /** The binary operators by level, from 1. The level of the unary ones is left empty. */
  private static Map<String, Integer> precedences(String... levels) {
    Map<String, Integer> precedences = new HashMap<>();
    for (int level = 1; level <= levels.length; level++) {
      for (String operator : levels[level - 1].split(" ")) {
        precedences.put(operator, level == UNARY ? 0 : level);
      }
    }
    return Map.copyOf(precedences);
  }

  /** Compiles an expression that leaves one value. */
  void value() {
    parser.function.push(above(0));
  }

  /** Pushes all expressions of a list but the last, which it returns. */
  Expression list() {
    Expression last = above(0);
    while (parser.accept(",")) {
      parser.function.push(last);
      last = above(0);
    }
    return last;
  }

  /** Compiles a list that leaves exactly {@code wanted} values. */
  void adjustedList(int wanted) {
    FunctionBuilder function = parser.function;
    int end = function.height() + wanted;
    Expression last = list();
    int start = last instanceof Expression.Call call ? call.slot() : function.height();
    if (!function.pushSeveral(last, Math.max(0, end - start))) {
      function.push(last);
    }
    adjustTo(end);
  }

  /** Pushes nils or drops values until the stack has the height. */
  void adjustTo(int height) {
    FunctionBuilder function = parser.function;
    while (function.height() < height) {
      function.emit(new DataInstructions.Constant(null), 1);
    }
    if (function.height() > height) {
      function.emit(ControlInstructions.truncate(height), height - function.height());
    }
  }

  /** An expression whose binary operators all bind tighter than the level. */
  private Expression above(int level) {
    parser.descend();
    Expression left = parser.at("not") || parser.at("-") || parser.at("#") ? unary() : simple();
    while (PRECEDENCE.getOrDefault(parser.kind(), 0) > level) {
      binary(left);
      left = Expression.Value.UNNAMED;
    }
    parser.ascend();
    return left;
  }

  private Expression unary() {
    String operator = parser.advance().kind();
    Variable operand = parser.function.push(above(UNARY));
    Instruction instruction =
        switch (operator) {
          case "-" -> DataInstructions.negate(operand);
          case "#" -> DataInstructions.length(operand);
          default -> DataInstructions.NOT;
        };
    parser.function.emit(instruction, 0);
    return Expression.Value.UNNAMED;
  }

  private void binary(Expression leftOperand) {
    FunctionBuilder function = parser.function;
    String operator = parser.advance().kind();
    int level = PRECEDENCE.get(operator);
    Variable left = function.push(leftOperand);
    if (level == CONCATENATION) {
      concatenation(left);
    } else if (ARITHMETIC.containsKey(operator)) {
      Variable right = function.push(above(operator.equals("^") ? level - 1 : level));
      function.emit(new DataInstructions.Compute(ARITHMETIC.get(operator), left, right), -1);
    } else if (COMPARISONS.containsKey(operator)) {
      function.push(above(level));
      function.emit(COMPARISONS.get(operator), -1);
    } else {
      Label end = new Label();
      function.emit(ControlInstructions.shortCircuit(operator.equals("or"), end), -1);
      function.push(above(level));
      function.place(end);
    }
  }

  private void concatenation(Variable first) {
    List<Variable> operands = new ArrayList<>(List.of(first));
    do {
      operands.add(parser.function.push(above(CONCATENATION)));
    } while (parser.accept(".."));
    parser.function.emit(
        DataInstructions.concatenate(operands.toArray(Variable[]::new)), 1 - operands.size());
  }

  private Expression simple() {
    return switch (parser.kind()) {
      case Token.NUMBER, Token.STRING, "nil" -> constant(parser.advance().value());
      case "true", "false" -> constant(parser.advance().kind().equals("true"));
      case "..." -> varargs();
      case "{" -> table();
      case "function" -> {
        parser.advance();
        statements.functionBody(false, parser.line());
        yield Expression.Value.UNNAMED;
      }
      default -> suffixed();
    };
  }

  private Expression constant(Object value) {
    parser.function.emit(new DataInstructions.Constant(value), 1);
    return value instanceof String text ? new Expression.Literal(text) : Expression.Value.UNNAMED;
  }

  private Expression varargs() {
    if (parser.function.varargs == Prototype.Varargs.DROPPED) {
      throw parser.error("cannot use '...' outside a vararg function");
    }
    parser.function.varargs = Prototype.Varargs.KEPT;
    parser.advance();
    return new Expression.Varargs();
  }

  /** A name or an expression in parentheses, with any fields, indexes and calls after it. */
  Expression suffixed() {
    Expression expression = primary();
    while (true) {
      switch (parser.kind()) {
        case "." -> expression = field(expression);
        case "[" -> expression = indexed(parser.function.push(expression), bracketedKey());
        case ":" -> expression = methodCall(expression);
        case "(", "{", Token.STRING -> expression = call(parser.function.push(expression), 1);
        default -> {
          return expression;
        }
      }
    }
  }

  private Expression primary() {
    if (parser.at(Token.NAME)) {
      return parser.function.resolve(parser.name());
    }
    if (!parser.at("(")) {
      throw parser.error("unexpected symbol");
    }
    int line = parser.line();
    parser.advance();
    Expression inner = above(0);
    parser.expectClosing(")", "(", line);
    Variable variable = parser.function.push(inner);
    return inner instanceof Expression.Literal ? inner : new Expression.Value(variable);
  }

  /** Compiles the dot or colon at the position, and the name after it. */
  Expression field(Expression table) {
    Variable variable = parser.function.push(table);
    parser.advance();
    return indexed(variable, constant(parser.name()));
  }

  private Expression bracketedKey() {
    parser.advance();
    Expression key = above(0);
    parser.function.push(key);
    parser.expect("]");
    return key;
  }

  private Expression indexed(Variable table, Expression key) {
    String name = key instanceof Expression.Literal text ? Values.beforeNul(text.text()) : "?";
    return new Expression.Assignable(
        new Variable("field", name),
        2,
        DataInstructions.loadIndexed(table),
        DataInstructions.storeIndexed(parser.function.height() - 2, table));
  }

  private Expression methodCall(Expression object) {
    parser.advance();
    String name = parser.name();
    parser.function.emit(DataInstructions.loadMethod(name, parser.function.push(object)), 1);
    return call(new Variable("method", name), 2);
  }

  /** Compiles the arguments of a call, of which {@code pushed} values are on the stack already. */
  private Expression call(Variable callee, int pushed) {
    int slot = parser.function.height() - pushed;
    int line = parser.line();
    switch (parser.kind()) {
      case "(" -> parenthesizedArguments(line);
      case "{" -> table();
      case Token.STRING -> constant(parser.advance().value());
      default -> throw parser.error("function arguments expected");
    }
    return new Expression.Call(slot, callee, line);
  }

  private void parenthesizedArguments(int line) {
    if (line != parser.previousLine()) {
      throw parser.error("ambiguous syntax (function call x new statement)");
    }
    parser.advance();
    Expression last = parser.at(")") ? Expression.Value.UNNAMED : list();
    parser.expectClosing(")", "(", line);
    parser.function.pushAll(last);
  }

  /** A constructor. Its items are stored in batches, so that they need few slots. */
  private Expression table() {
    FunctionBuilder function = parser.function;
    int line = parser.line();
    int slot = function.height();
    int creation = function.emit(null, 1);
    int items = 0;
    int stored = 0;
    int fields = 0;
    Expression pending = Expression.Value.UNNAMED;
    parser.advance();
    for (boolean more = true; more && !parser.at("}"); more = acceptSeparator()) {
      function.push(pending);
      pending = Expression.Value.UNNAMED;
      if (items - stored == ITEMS_PER_BATCH) {
        storeItems(slot, stored);
        stored = items;
      }
      if (parser.at("[") || (parser.at(Token.NAME) && parser.isFollowedBy("="))) {
        keyedField(slot);
        fields++;
      } else {
        pending = above(0);
        items++;
      }
    }
    parser.expectClosing("}", "{", line);
    boolean open = function.pushSeveral(pending, CallStack.ALL);
    if (!open) {
      function.push(pending);
    }
    storeItems(slot, stored);
    function.replace(creation, DataInstructions.newTable(open ? items - 1 : items, fields));
    return Expression.Value.UNNAMED;
  }

  private boolean acceptSeparator() {
    return parser.accept(",") || parser.accept(";");
  }

  private void keyedField(int slot) {
    if (parser.at("[")) {
      bracketedKey();
    } else {
      constant(parser.name());
    }
    parser.expect("=");
    value();
    parser.function.emit(DataInstructions.initializeField(slot), -2);
  }

  private void storeItems(int slot, int earlierItems) {
    FunctionBuilder function = parser.function;
    int pending = function.height() - slot - 1;
    if (pending > 0) {
      function.emit(DataInstructions.initializeItems(slot, earlierItems), -pending);
    }
  }
}
