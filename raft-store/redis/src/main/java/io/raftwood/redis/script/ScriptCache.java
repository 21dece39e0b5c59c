package io.raftwood.redis.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.lua.Chunk;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.memory.NominalHeap;
import java.lang.ref.SoftReference;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The compiled forms of the scripts that ran last. A hit saves time and changes nothing else, so
 * replicas may differ in what they hold. Thread-safe.
 *
 * <p>A group may store far more code than fits the budget, and code that is called in turn would
 * then never be found. So a victim cache keeps libraries, and scripts that have come back, by soft
 * references: in heap that nothing else needs.
 */
public final class ScriptCache {
  private static final long MAX_BYTES = MemoryPlan.COMPILED_SCRIPTS.bytes();

  /** With the smallest heap, enough for 8 MiB of libraries that have a token in every 3 bytes. */
  private static final long VICTIM_BYTES_MAX = NominalHeap.BYTES / 2;

  private static final int VICTIMS_MAX = 8192;
  private static final int ENTRY_OVERHEAD = 1024;

  private final Map<Bytes, Entry> recent = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<Bytes, Victim> victims = new LinkedHashMap<>();
  private long recentBytes;
  private long victimBytes;

  /** A script, and whether it is expected to come back after it was evicted. */
  private record Entry(Script script, boolean returns) {}

  /** An evicted script. One that is not expected back leaves only its key, and weighs nothing. */
  private record Victim(SoftReference<Script> script, long bytes) {
    static final Victim KEY_ONLY = new Victim(new SoftReference<>(null), 0);
  }

  /**
   * The script whose SHA-1 is {@code sha}; {@code source} is asked for its text at a miss.
   *
   * @throws io.raftwood.redis.RedisSyntaxException when it is no valid script
   */
  public Script compile(Bytes sha, Supplier<Bytes> source) {
    return compile(sha, source, text -> Script.compile(sha, text), false);
  }

  /** The same for a library, whose {@code key} must differ from those of all scripts. */
  public Script compileLibrary(Bytes key, Supplier<Bytes> source) {
    return compile(
        key,
        source,
        text -> new Script(key, Library.compile(text), Script.Access.UNDECLARED),
        true);
  }

  private Script compile(
      Bytes key, Supplier<Bytes> source, Function<Bytes, Script> compiler, boolean returns) {
    Script script = find(key);
    if (script == null) {
      Bytes text = source.get();
      MemoryMeter.use((long) Chunk.TOKEN_HEAP_BYTES * text.length());
      script = compiler.apply(text);
      add(script, returns);
    } else {
      // Charged to the run, since the script may be evicted while it runs.
      MemoryMeter.use(weight(script));
    }
    return script;
  }

  /** The heap that the compiled scripts take. */
  public synchronized long bytes() {
    return recentBytes
        + victims.values().stream()
            .filter(victim -> !victim.script.refersTo(null))
            .mapToLong(Victim::bytes)
            .sum();
  }

  /** Null at a miss. */
  private synchronized Script find(Bytes key) {
    Entry entry = recent.get(key);
    if (entry != null) {
      return entry.script;
    }
    Script script = victims.getOrDefault(key, Victim.KEY_ONLY).script.get();
    if (script != null) {
      add(script, true);
    }
    return script;
  }

  private synchronized void add(Script script, boolean returns) {
    Victim victim = victims.remove(script.sha());
    victimBytes -= victim == null ? 0 : victim.bytes;
    Entry entry = new Entry(script, returns || victim != null);
    if (weight(script) > MAX_BYTES) {
      evict(entry);
    } else if (recent.putIfAbsent(script.sha(), entry) == null) {
      recentBytes += weight(script);
    }
    Iterator<Entry> oldest = recent.values().iterator();
    while (recentBytes > MAX_BYTES) {
      Entry evicted = oldest.next();
      oldest.remove();
      recentBytes -= weight(evicted.script);
      evict(evicted);
    }
  }

  private void evict(Entry entry) {
    Victim victim =
        entry.returns
            ? new Victim(new SoftReference<>(entry.script), weight(entry.script))
            : Victim.KEY_ONLY;
    victims.put(entry.script.sha(), victim);
    victimBytes += victim.bytes;
    Iterator<Victim> oldest = victims.values().iterator();
    while (victimBytes > VICTIM_BYTES_MAX || victims.size() > VICTIMS_MAX) {
      victimBytes -= oldest.next().bytes;
      oldest.remove();
    }
  }

  private static long weight(Script script) {
    return script.chunk().heapBytes() + ENTRY_OVERHEAD;
  }
}
