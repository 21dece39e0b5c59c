package io.raftwood.redis.syntax;

/**
 * A command's signature, as {@code COMMAND} reports it.
 *
 * @param name in lower case
 * @param arity number of arguments with the name; negative = a minimum
 * @param writes whether it may change something
 * @param firstKey the position of the first key; 0 = only {@code keyCount} says where keys are
 * @param lastKey the position of the last key; -1 = the last argument
 * @param keyStep from one key to the next
 * @param keyCount the position of an argument that says how many keys, or further keys, follow it;
 *     0 = there is none; {@link #AFTER_STREAMS}
 */
public record CommandSignature(
    String name, int arity, boolean writes, int firstKey, int lastKey, int keyStep, int keyCount) {

  /** For {@code keyCount}: the keys are the first half of what follows {@code STREAMS}. */
  public static final int AFTER_STREAMS = -1;

  /** A command whose keys are not counted. */
  public CommandSignature(
      String name, int arity, boolean writes, int firstKey, int lastKey, int keyStep) {
    this(name, arity, writes, firstKey, lastKey, keyStep, 0);
  }

  /** Whether a call may have this many arguments, its name included. */
  public boolean takes(int arguments) {
    return arity < 0 ? arguments >= -arity : arguments == arity;
  }

  /** Whether it may name keys. */
  public boolean hasKeys() {
    return firstKey > 0 || keyCount != 0;
  }
}
