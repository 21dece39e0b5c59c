package io.raftwood.lua;

/** Lua's operators on arbitrary values: conversions, metamethods and type errors. */
public final class Operators {
  private static final int MAX_METATABLE_CHAIN = 100;

  private final Interpreter interpreter;
  private final Budget budget;
  private final LuaTable stringMetatable;

  Operators(Interpreter interpreter, Budget budget, LuaTable stringMetatable) {
    this.interpreter = interpreter;
    this.budget = budget;
    this.stringMetatable = stringMetatable;
  }

  public LuaTable metatable(Object value) {
    if (value instanceof LuaTable table) {
      return table.metatable();
    }
    return value instanceof String ? stringMetatable : null;
  }

  public Object metamethod(Object value, String event) {
    LuaTable metatable = metatable(value);
    return metatable == null ? null : metatable.get(event);
  }

  public Object index(Object value, Object key) {
    return index(value, key, Variable.UNKNOWN);
  }

  Object index(Object value, Object key, Variable name) {
    Object target = value;
    for (int hops = 0; hops < MAX_METATABLE_CHAIN; hops++) {
      Object found = target instanceof LuaTable table ? table.get(key) : null;
      if (found != null) {
        return found;
      }
      Object handler = indexHandler(target, "__index", hops == 0 ? name : Variable.UNKNOWN);
      if (handler == null) {
        return null;
      }
      if (handler instanceof LuaFunction) {
        return interpreter.callForValue(handler, target, key);
      }
      budget.step(1);
      target = handler;
    }
    throw LuaError.here("loop in gettable");
  }

  void assign(Object value, Object key, Object assigned, Variable name) {
    Object target = value;
    for (int hops = 0; hops < MAX_METATABLE_CHAIN; hops++) {
      Object handler = indexHandler(target, "__newindex", hops == 0 ? name : Variable.UNKNOWN);
      if (target instanceof LuaTable table) {
        table.checkWritable();
        LuaTable.checkKey(key);
        if (handler == null || table.get(key) != null) {
          table.put(key, assigned);
          return;
        }
      }
      if (handler instanceof LuaFunction) {
        interpreter.callForValue(handler, target, key, assigned);
        return;
      }
      budget.step(1);
      target = handler;
    }
    throw LuaError.here("loop in settable");
  }

  /** Only a table can do without the metamethod. */
  private Object indexHandler(Object target, String event, Variable name) {
    Object handler = metamethod(target, event);
    if (handler == null && !(target instanceof LuaTable)) {
      throw name.typeError("index", target);
    }
    return handler;
  }

  Object arithmetic(
      Arithmetic operator, Object left, Object right, Variable leftName, Variable rightName) {
    Double a = Values.toNumber(left, budget);
    Double b = Values.toNumber(right, budget);
    if (a != null && b != null) {
      return operator.apply(a, b, budget);
    }
    Object handler = eitherMetamethod(left, right, operator.event);
    if (handler == null) {
      throw (a == null ? leftName : rightName)
          .typeError("perform arithmetic on", a == null ? left : right);
    }
    return interpreter.callForValue(handler, left, right);
  }

  Object negate(Object value, Variable name) {
    Double number = Values.toNumber(value, budget);
    if (number != null) {
      return -number;
    }
    Object handler = metamethod(value, "__unm");
    if (handler == null) {
      throw name.typeError("perform arithmetic on", value);
    }
    return interpreter.callForValue(handler, value, value);
  }

  static double length(Object value, Variable name) {
    if (value instanceof String text) {
      return text.length();
    }
    if (value instanceof LuaTable table) {
      return table.length();
    }
    throw name.typeError("get length of", value);
  }

  /** Concatenates from the right. Neighbouring strings and numbers are joined at once. */
  Object concatenate(Object[] operands, Variable[] names) {
    int last = operands.length - 1;
    while (last > 0) {
      int first = last;
      while (first > 0 && Values.isText(operands[first]) && Values.isText(operands[first - 1])) {
        first--;
      }
      if (first < last) {
        operands[first] = join(operands, first, last);
      } else {
        first--;
        operands[first] = concatenateByMetamethod(operands, first, names);
      }
      last = first;
    }
    return operands[0];
  }

  private String join(Object[] operands, int first, int last) {
    String[] parts = new String[last - first + 1];
    long length = 0;
    for (int i = 0; i < parts.length; i++) {
      parts[i] = Values.toText(operands[first + i], budget);
      length += parts[i].length();
    }
    budget.allocateString(length);
    return String.join("", parts);
  }

  private Object concatenateByMetamethod(Object[] operands, int left, Variable[] names) {
    Object handler = eitherMetamethod(operands[left], operands[left + 1], "__concat");
    if (handler == null) {
      int culprit = Values.isText(operands[left]) ? left + 1 : left;
      throw names[culprit].typeError("concatenate", operands[culprit]);
    }
    return interpreter.callForValue(handler, operands[left], operands[left + 1]);
  }

  boolean equal(Object left, Object right) {
    if (Values.rawEquals(left, right, budget)) {
      return true;
    }
    Object handler =
        left instanceof LuaTable && right instanceof LuaTable
            ? commonMetamethod(left, right, "__eq")
            : null;
    return handler != null && holds(handler, left, right);
  }

  public boolean less(Object left, Object right) {
    if (left instanceof Double a && right instanceof Double b) {
      return a < b;
    }
    if (left instanceof String a && right instanceof String b) {
      return compare(a, b) < 0;
    }
    Object handler = commonMetamethod(left, right, "__lt");
    if (handler == null) {
      throw orderError(left, right);
    }
    return holds(handler, left, right);
  }

  boolean lessOrEqual(Object left, Object right) {
    if (left instanceof Double a && right instanceof Double b) {
      return a <= b;
    }
    if (left instanceof String a && right instanceof String b) {
      return compare(a, b) <= 0;
    }
    Object handler = commonMetamethod(left, right, "__le");
    if (handler != null) {
      return holds(handler, left, right);
    }
    handler = commonMetamethod(left, right, "__lt");
    if (handler == null) {
      throw orderError(left, right);
    }
    return !holds(handler, right, left);
  }

  private int compare(String left, String right) {
    budget.scan(Math.min(left.length(), right.length()));
    return left.compareTo(right);
  }

  private boolean holds(Object handler, Object first, Object second) {
    return Values.isTrue(interpreter.callForValue(handler, first, second));
  }

  private Object eitherMetamethod(Object left, Object right, String event) {
    Object handler = metamethod(left, event);
    return handler != null ? handler : metamethod(right, event);
  }

  private Object commonMetamethod(Object left, Object right, String event) {
    Object handler = metamethod(left, event);
    return Values.rawEquals(handler, metamethod(right, event), budget) ? handler : null;
  }

  private static LuaError orderError(Object left, Object right) {
    String a = Values.typeName(left);
    String b = Values.typeName(right);
    // Lua 5.1 tells the types apart by their third letters, so a string passes for a thread.
    boolean alike = a.charAt(2) == b.charAt(2);
    return LuaError.here(
        "attempt to compare " + (alike ? "two " + a + " values" : a + " with " + b));
  }
}
