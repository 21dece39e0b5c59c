package io.raftwood.redis.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.lua.Chunk;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.memory.MemoryPlan;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The compiled forms of the scripts that ran last. A hit saves time and changes nothing else, so
 * replicas may differ in what they hold. Thread-safe.
 */
public final class ScriptCache {
  private static final long MAX_BYTES = MemoryPlan.COMPILED_SCRIPTS.bytes();

  private static final int ENTRY_OVERHEAD = 1024;

  private final Map<Bytes, Script> scripts = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;

  /**
   * The script whose SHA-1 is {@code sha}; {@code source} is asked for its text at a miss.
   *
   * @throws io.raftwood.redis.RedisSyntaxException when it is no valid script
   */
  public Script compile(Bytes sha, Supplier<Bytes> source) {
    return compile(sha, source, text -> Script.compile(sha, text));
  }

  /** The same for a text that {@code compiler} turns into a script with the key {@code sha}. */
  public Script compile(Bytes sha, Supplier<Bytes> source, Function<Bytes, Script> compiler) {
    Script script;
    synchronized (this) {
      script = scripts.get(sha);
    }
    if (script == null) {
      Bytes text = source.get();
      MemoryMeter.use((long) Chunk.TOKEN_HEAP_BYTES * text.length());
      script = compiler.apply(text);
      if (weight(script) <= MAX_BYTES) {
        add(script);
      }
    } else {
      // Charged to the run, since the script may be evicted while it runs.
      MemoryMeter.use(weight(script));
    }
    return script;
  }

  /** The heap that the compiled scripts take. */
  public synchronized long bytes() {
    return bytes;
  }

  private synchronized void add(Script script) {
    if (scripts.put(script.sha(), script) == null) {
      bytes += weight(script);
    }
    Iterator<Script> oldest = scripts.values().iterator();
    while (bytes > MAX_BYTES) {
      bytes -= weight(oldest.next());
      oldest.remove();
    }
  }

  private static long weight(Script script) {
    return script.chunk().heapBytes() + ENTRY_OVERHEAD;
  }
}
