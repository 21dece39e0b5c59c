package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.Set;

/** Distinguishes a worker that drains its queue from one that cycles through it. Pure functions. */
public final class Draining {
  private static final Set<String> RECORDING =
      Set.of(
          ("set setex psetex setnx incr incrby decr decrby hset hmset hsetnx hincrby sadd zadd"
                  + " zincrby lpush rpush xadd expire pexpire expireat pexpireat persist"
                  + " hsetex hgetex hexpire hpexpire hexpireat hpexpireat hpersist")
              .split(" "));

  private Draining() {}

  /** Whether the command {@code name} stores no more than its arguments. */
  public static boolean records(String name) {
    return RECORDING.contains(name);
  }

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
