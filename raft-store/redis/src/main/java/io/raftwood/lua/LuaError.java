package io.raftwood.lua;

/** An error that a script can catch. Its value is any Lua value. */
public final class LuaError extends RuntimeException {
  private static final int NO_POSITION = -1;

  private Object value;

  /** The call level whose position is put before the message once the error is caught. */
  private int level;

  private String chunkName = "=[C]";
  private int line = -1;

  public LuaError(Object value) {
    this(value, NO_POSITION);
  }

  private LuaError(Object value, int level) {
    super(null, null, false, false);
    this.value = value;
    this.level = level;
  }

  /** An error of an operation, with the position of the running function if that is Lua. */
  public static LuaError here(String message) {
    return new LuaError(message, 0);
  }

  /** An error of a host function, with the position of its caller if that is Lua. */
  public static LuaError inCaller(String message) {
    return new LuaError(message, 1);
  }

  public Object value() {
    return value;
  }

  /** The chunk in which an error that ended a run was raised. */
  public String chunkName() {
    return chunkName;
  }

  /** The line at which an error that ended a run was raised, or -1. */
  public int line() {
    return line;
  }

  @Override
  public String getMessage() {
    return value instanceof String text ? text : "a " + Values.typeName(value) + " value";
  }

  /** Completes the error from the frames, which stay in place until it is caught. */
  void locate(CallStack stack) {
    if (level != NO_POSITION) {
      value = stack.budget.string(stack.position(level) + value);
      level = NO_POSITION;
    }
    Frame frame = stack.frame;
    if (frame != null && frame.closure == null) {
      frame = frame.caller;
    }
    if (frame != null && frame.closure != null) {
      chunkName = frame.closure.prototype.chunkName().name();
      line = frame.line();
    }
  }
}
