package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import java.util.List;

/** Distinguishes a worker that drains its queue from one that cycles through it. Pure functions. */
public final class Draining {
  private Draining() {}

  /**
   * Whether {@code call} can hand out the same job for ever: it rotates a list, or reads pending
   * entries again.
   *
   * @param call has succeeded; its name comes first
   */
  public static boolean repeats(List<Bytes> call) {
    return switch (Arguments.lower(call.get(0))) {
      case "rpoplpush", "brpoplpush", "lmove", "blmove" -> call.get(1).equals(call.get(2));
      case "xreadgroup" ->
          !StreamRead.parse(call).ids().stream().allMatch(id -> StreamArguments.is(id, '>'));
      default -> false;
    };
  }
}
