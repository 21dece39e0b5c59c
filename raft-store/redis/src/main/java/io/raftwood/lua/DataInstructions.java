package io.raftwood.lua;

/**
 * The instructions that load, store and compute values. Operands are popped and results pushed; a
 * slot is counted from the running function's first local.
 */
final class DataInstructions {

  static final Instruction NOT = stack -> stack.push(!Values.isTrue(stack.pop()));

  static final Instruction STORE_GLOBAL =
      stack -> {
        throw LuaError.here("Attempt to modify a readonly table");
      };

  private DataInstructions() {}

  /** One of the relations that comparisons come down to. */
  interface Relation {
    boolean holds(Operators operators, Object left, Object right);
  }

  record Constant(Object value) implements Instruction {
    @Override
    public void execute(CallStack stack) {
      stack.push(value);
    }
  }

  record LoadLocal(int slot) implements Instruction {
    @Override
    public void execute(CallStack stack) {
      stack.push(stack.localValue(slot));
    }
  }

  record Compute(Arithmetic operator, Variable left, Variable right) implements Instruction {
    @Override
    public void execute(CallStack stack) {
      Object second = stack.pop();
      stack.push(stack.operators.arithmetic(operator, stack.pop(), second, left, right));
    }
  }

  static Instruction storeLocal(int slot) {
    return stack -> {
      if (stack.local(slot) instanceof Cell cell) {
        cell.value = stack.pop();
      } else {
        stack.setLocal(slot, stack.pop());
      }
    };
  }

  static Instruction loadUpvalue(int index) {
    return stack -> stack.push(stack.frame.closure.upvalues[index].value);
  }

  static Instruction storeUpvalue(int index) {
    return stack -> stack.frame.closure.upvalues[index].value = stack.pop();
  }

  static Instruction loadGlobal(String name) {
    return stack -> stack.push(stack.interpreter.global(name));
  }

  static Instruction loadIndexed(Variable table) {
    return stack -> {
      Object key = stack.pop();
      stack.push(stack.operators.index(stack.pop(), key, table));
    };
  }

  /** Pops a value into the table in a slot, under the key in the next slot. */
  static Instruction storeIndexed(int slot, Variable table) {
    return stack ->
        stack.operators.assign(stack.local(slot), stack.local(slot + 1), stack.pop(), table);
  }

  /** Replaces an object by its method and itself. */
  static Instruction loadMethod(String name, Variable object) {
    return stack -> {
      Object self = stack.pop();
      stack.push(stack.operators.index(self, name, object));
      stack.push(self);
    };
  }

  static Instruction loadVarargs(int wanted) {
    return stack -> stack.pushVarargs(wanted);
  }

  static Instruction newTable(int arraySize, int hashSize) {
    return stack -> stack.push(new LuaTable(stack.budget, arraySize, hashSize));
  }

  /** Pops a value and a key into the table in a slot. */
  static Instruction initializeField(int slot) {
    return stack -> {
      Object value = stack.pop();
      ((LuaTable) stack.local(slot)).put(stack.pop(), value);
    };
  }

  /** Pops all values above the table in a slot into it, after the items that it has got. */
  static Instruction initializeItems(int slot, int earlierItems) {
    return stack -> {
      LuaTable table = (LuaTable) stack.local(slot);
      Object[] items = stack.popFrom(stack.frame.base + slot + 1);
      table.growArray(earlierItems + items.length);
      for (int i = 0; i < items.length; i++) {
        table.put(earlierItems + i + 1, items[i]);
      }
    };
  }

  static Instruction newClosure(Prototype prototype) {
    int[] captures = prototype.captures();
    return stack -> {
      stack.budget.allocate(Closure.bytes(captures.length));
      Cell[] upvalues = new Cell[captures.length];
      for (int i = 0; i < captures.length; i++) {
        upvalues[i] =
            captures[i] < 0 ? stack.frame.closure.upvalues[~captures[i]] : cell(stack, captures[i]);
      }
      stack.push(new Closure(prototype, upvalues));
    };
  }

  private static Cell cell(CallStack stack, int slot) {
    if (stack.local(slot) instanceof Cell captured) {
      return captured;
    }
    Cell cell = new Cell(stack.local(slot));
    stack.setLocal(slot, cell);
    return cell;
  }

  static Instruction compare(Relation relation) {
    return stack -> {
      Object right = stack.pop();
      stack.push(relation.holds(stack.operators, stack.pop(), right));
    };
  }

  static Instruction concatenate(Variable[] operands) {
    return stack ->
        stack.push(
            stack.operators.concatenate(stack.popFrom(stack.top - operands.length), operands));
  }

  static Instruction negate(Variable operand) {
    return stack -> stack.push(stack.operators.negate(stack.pop(), operand));
  }

  static Instruction length(Variable operand) {
    return stack -> stack.push(Operators.length(stack.pop(), operand));
  }
}
