package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A library that racing clients keep replacing. Each text has its number, which the function {@code
 * edition} returns. Thread-safe.
 */
final class ReplacedLibrary {
  /** Enough for some in each group. */
  private static final int KEYS = 32;

  private final String functions;
  private final Consumer<String> faults;
  private final AtomicLong lastEdition = new AtomicLong();

  /** When the load of each edition was acknowledged. */
  private final Map<Long, Long> acknowledged = new ConcurrentHashMap<>();

  /** When the latest acknowledged load began: it has replaced all that had ended by then. */
  private final AtomicLong replacedBefore = new AtomicLong(Long.MIN_VALUE);

  ReplacedLibrary(String functions, Consumer<String> faults) {
    this.functions = functions;
    this.faults = faults;
  }

  /** The Lua code that registers {@code body}, which sees its arguments as a script does. */
  static String function(String name, boolean readOnly, String body) {
    return " redis.register_function{function_name='%s', flags={%s}, callback=function(KEYS, ARGV) %s end}"
        .formatted(name, readOnly ? "'no-writes'" : "", body);
  }

  boolean replace(RedisSession session, int node) {
    long edition = lastEdition.incrementAndGet();
    String text = functions + function("edition", true, "return " + edition);
    long start = session.now();
    if (session.ask(node, "FUNCTION LOAD REPLACE \"#!lua name=torture\\n" + text + "\"")
        instanceof Refusal) {
      return false;
    }
    acknowledged.put(edition, session.now());
    replacedBefore.accumulateAndGet(start, Math::max);
    return true;
  }

  /** Checks that some group does not run an edition that has been replaced. */
  void read(RedisSession session, int node) {
    read(session, node, session.random().nextInt(KEYS));
  }

  private Object read(RedisSession session, int node, int key) {
    long replaced = replacedBefore.get();
    Object reply = session.ask(node, "FCALL_RO edition 1 " + key * 37 + ":edition");
    if (reply instanceof Long edition && acknowledged.getOrDefault(edition, replaced) < replaced) {
      faults.accept("edition " + edition + " of the library has run after it was replaced");
    } else if (reply instanceof Refusal refusal && isLost(refusal)) {
      faults.accept("edition: " + refusal.text());
    }
    return reply;
  }

  static boolean isLost(Refusal refusal) {
    return refusal.text().contains("Function not found");
  }

  /** Whether all groups have the same edition, which they must get without a further load. */
  boolean isSameEverywhere(RedisSession session, int node) {
    List<Object> editions =
        IntStream.range(0, KEYS).mapToObj(key -> read(session, node, key)).distinct().toList();
    return editions.size() == 1 && editions.get(0) instanceof Long;
  }

  String summary() {
    return acknowledged.size() + " of " + lastEdition + " loads of the library acknowledged";
  }
}
