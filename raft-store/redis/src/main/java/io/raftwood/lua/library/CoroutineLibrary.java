package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.Budget;
import io.raftwood.lua.Coroutine;
import io.raftwood.lua.HostFunction;
import io.raftwood.lua.Interpreter;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Values;
import java.util.List;

/** The table {@code coroutine}. */
final class CoroutineLibrary {
  private CoroutineLibrary() {}

  static LuaTable create(Budget budget) {
    return new LuaTable(budget)
        .define("create", Coroutine::new)
        .define("resume", args -> resume(args, coroutine(args), 2).withFlag())
        .define("running", args -> args.interpreter().running())
        .define("status", args -> status(coroutine(args)))
        .define("wrap", Wrapped::new)
        .define("yield", CoroutineLibrary::suspend);
  }

  private static Coroutine coroutine(Arguments args) {
    args.check(args.get(1) instanceof Coroutine, 1, "coroutine expected");
    return (Coroutine) args.get(1);
  }

  private static String status(Coroutine coroutine) {
    return switch (coroutine.status()) {
      case SUSPENDED -> "suspended";
      case RUNNING -> "running";
      case NORMAL -> "normal";
      case DEAD -> "dead";
    };
  }

  private static Interpreter.Outcome resume(Arguments args, Coroutine coroutine, int firstPassed) {
    if (coroutine.status() != Coroutine.Status.SUSPENDED) {
      return Interpreter.Outcome.failure(
          args.budget().string("cannot resume " + status(coroutine) + " coroutine"));
    }
    return args.interpreter().resume(coroutine, args.from(firstPassed));
  }

  /** The function that {@code wrap} returns. */
  private static final class Wrapped implements HostFunction {
    private final Coroutine coroutine;

    Wrapped(Arguments creation) {
      coroutine = new Coroutine(creation);
    }

    @Override
    public Object call(Arguments args) {
      Interpreter.Outcome outcome = resume(args, coroutine, 1);
      if (!outcome.succeeded()) {
        throw BaseLibrary.raise(args, outcome.values()[0], 1);
      }
      return outcome.values();
    }

    @Override
    public List<Object> captured() {
      return List.of(coroutine);
    }
  }

  private static Object suspend(Arguments args) {
    args.interpreter().suspend(args.from(1));
    return Values.NONE;
  }
}
