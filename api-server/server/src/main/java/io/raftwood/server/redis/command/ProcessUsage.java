package io.raftwood.server.redis.command;

import io.raftwood.redis.machine.RedisMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The memory and CPU time of this process. What only Linux tells is absent elsewhere. Thread-safe.
 */
final class ProcessUsage {
  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s+(\\d+) kB");
  private static final Pattern TOTAL = Pattern.compile("MemTotal:\\s+(\\d+) kB");

  /** The 14th to 17th field; the second, in parentheses, may have spaces. */
  private static final Pattern TIMES =
      Pattern.compile("^.*\\)(?: \\S+){11} (\\d+) (\\d+) (\\d+) (\\d+)");

  private static final List<String> TIME_NAMES =
      List.of("user", "sys", "user_children", "sys_children");
  private static final double TICKS_PER_SECOND = 100;
  private static final String UNITS = "BKMGTPE";

  private final Optional<Long> systemBytes = bytes("/proc/meminfo", TOTAL);
  private final AtomicLong peakBytes = new AtomicLong();
  private volatile Optional<Long> residentBytes;
  private volatile Optional<MatchResult> times;

  ProcessUsage() {
    sample();
  }

  /** Reads the files, so that no request has to. */
  void sample() {
    peakBytes.accumulateAndGet(heapBytes(), Math::max);
    residentBytes = bytes("/proc/self/status", RESIDENT);
    times = find("/proc/self/stat", TIMES);
  }

  /** The measured part of the section {@code Memory} of {@code INFO}. */
  List<String> memory() {
    long used = heapBytes();
    List<String> lines = new ArrayList<>(size("used_memory", used));
    lines.addAll(size("used_memory_peak", peakBytes.accumulateAndGet(used, Math::max)));
    lines.addAll(size("used_memory_lua", RedisMachine.scriptBytes()));
    residentBytes.ifPresent(resident -> {
      lines.addAll(size("used_memory_rss", resident));
      lines.add("mem_fragmentation_ratio:" + decimal((double) resident / used));
    });
    systemBytes.ifPresent(total -> lines.addAll(size("total_system_memory", total)));
    return lines;
  }

  /** The section {@code CPU}, in seconds. */
  List<String> cpu() {
    Optional<MatchResult> ticks = times;
    List<String> lines = new ArrayList<>();
    for (int i = 0; ticks.isPresent() && i < TIME_NAMES.size(); i++) {
      double seconds = Long.parseLong(ticks.get().group(i + 1)) / TICKS_PER_SECOND;
      lines.add("used_cpu_" + TIME_NAMES.get(i) + ":" + decimal(seconds));
    }
    return lines;
  }

  static String decimal(double number) {
    return String.format(Locale.ROOT, "%.2f", number);
  }

  static List<String> size(String field, long bytes) {
    int unit = (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes)) / 10;
    String number = unit == 0 ? Long.toString(bytes) : decimal(bytes / Math.pow(1024, unit));
    return List.of(field + ":" + bytes, field + "_human:" + number + UNITS.charAt(unit));
  }

  private static long heapBytes() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private static Optional<Long> bytes(String file, Pattern kibibytes) {
    return find(file, kibibytes).map(found -> Long.parseLong(found.group(1)) << 10);
  }

  private static Optional<MatchResult> find(String file, Pattern pattern) {
    try {
      return pattern.matcher(Files.readString(Path.of(file))).results().findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
