package io.raftwood.server.redis.command;

import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.raftwood.kv.redis.ExpiryCounts;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/**
 * What this node has served since it started, in Redis' terms. The times of commands are read from
 * the metrics, so that none is measured twice. Thread-safe.
 */
public final class Statistics {
  private static final double MICROS_PER_SECOND = 1e6;

  /** Scripts can invent error codes: only this many, and only short ones, are counted by name. */
  private static final int ERROR_CODES_MAX = 128;

  private static final Pattern ERROR_CODE = Pattern.compile("[\\w-]{1,32}");

  private static final long RATE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final int IDLE_SAMPLES_PER_USAGE = 4;

  private final Histogram durations;
  private final ExpiryCounts expired;
  private final LongAdder commands = new LongAdder();
  private final LongAdder rejected = new LongAdder();
  private final LongAdder connections = new LongAdder();
  private final LongAdder inputBytes = new LongAdder();
  private final LongAdder outputBytes = new LongAdder();
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();
  private final LongAdder errors = new LongAdder();
  private final Map<String, LongAdder> errorsByCode = new ConcurrentSkipListMap<>();

  private final ProcessUsage process = new ProcessUsage();
  private long commandsAtUsage;
  private long idleSamples;

  /** The totals of about the last two seconds, the oldest first. */
  private final Deque<Sample> samples = new ArrayDeque<>();

  private record Sample(long nanos, long commands, long inputBytes, long outputBytes) {}

  Statistics(Histogram durations, ExpiryCounts expired) {
    this.expired = expired;
    this.durations = durations;
  }

  void replied() {
    commands.increment();
  }

  void rejected() {
    rejected.increment();
  }

  public void connected() {
    connections.increment();
  }

  public void received(long bytes) {
    inputBytes.add(bytes);
  }

  public void sent(long bytes) {
    outputBytes.add(bytes);
  }

  public void error(String code) {
    errors.increment();
    LongAdder count = errorsByCode.get(code);
    if (count != null) {
      count.increment();
    } else if (errorsByCode.size() < ERROR_CODES_MAX && ERROR_CODE.matcher(code).matches()) {
      errorsByCode.computeIfAbsent(code, first -> new LongAdder()).increment();
    }
  }

  /** Counts hits and misses. Only the replies of GET and MGET tell them for each key. */
  public void lookedUp(RedisCommand call, RedisReply reply) {
    RedisCommand command = InDatabase.unwrap(call);
    if (command instanceof RedisRead.Get) {
      lookedUp(reply);
    } else if (command instanceof RedisRead.GetMany && reply instanceof RedisReply.Array all) {
      all.replies().forEach(this::lookedUp);
    }
  }

  private void lookedUp(RedisReply value) {
    if (value instanceof RedisReply.Bulk) {
      hits.increment();
    } else if (value instanceof RedisReply.Nil) {
      misses.increment();
    }
  }

  /** Updates the rates and the usage of the process; to be called about twice a second. */
  public void sample(long nanos) {
    // Reading /proc would be a good part of what an idle node does.
    if (commands.sum() != commandsAtUsage || ++idleSamples % IDLE_SAMPLES_PER_USAGE == 0) {
      commandsAtUsage = commands.sum();
      process.sample();
    }
    synchronized (samples) {
      samples.add(new Sample(nanos, commands.sum(), inputBytes.sum(), outputBytes.sum()));
      while (samples.size() > 2 && nanos - samples.getFirst().nanos() > RATE_NANOS) {
        samples.removeFirst();
      }
    }
  }

  private double perSecond(ToLongFunction<Sample> total) {
    synchronized (samples) {
      if (samples.size() < 2) {
        return 0;
      }
      double seconds = (samples.getLast().nanos() - samples.getFirst().nanos()) / 1e9;
      return (total.applyAsLong(samples.getLast()) - total.applyAsLong(samples.getFirst()))
          / seconds;
    }
  }

  ProcessUsage process() {
    return process;
  }

  /** The section {@code Stats} of {@code INFO}. */
  List<String> stats() {
    return List.of(
        "total_connections_received:" + connections.sum(),
        "total_commands_processed:" + commands.sum(),
        "total_net_input_bytes:" + inputBytes.sum(),
        "total_net_output_bytes:" + outputBytes.sum(),
        "instantaneous_ops_per_sec:" + Math.round(perSecond(Sample::commands)),
        "instantaneous_input_kbps:" + ProcessUsage.decimal(perSecond(Sample::inputBytes) / 1024),
        "instantaneous_output_kbps:" + ProcessUsage.decimal(perSecond(Sample::outputBytes) / 1024),
        "rejected_connections:" + rejected.sum(),
        "expired_keys:" + expired.allKeys(),
        "expired_subkeys:" + expired.fields().sum(),
        "keyspace_hits:" + hits.sum(),
        "keyspace_misses:" + misses.sum(),
        "total_error_replies:" + errors.sum());
  }

  /** The section {@code Commandstats}. */
  List<String> commandStats() {
    return byCommand().stream()
        .map(point ->
            String.format(
                Locale.ROOT,
                "cmdstat_%s:calls=%d,usec=%d,usec_per_call=%.2f",
                command(point),
                point.getCount(),
                micros(point.getSum()),
                point.getSum() * MICROS_PER_SECOND / point.getCount()))
        .toList();
  }

  /** The section {@code Errorstats}. */
  List<String> errorStats() {
    return errorsByCode.entrySet().stream()
        .map(each -> "errorstat_" + each.getKey() + ":count=" + each.getValue().sum())
        .toList();
  }

  private List<HistogramDataPointSnapshot> byCommand() {
    return durations.collect().getDataPoints().stream()
        .filter(point -> point.getCount() > 0 && !command(point).equals(RedisMetrics.UNKNOWN))
        .toList();
  }

  private static String command(HistogramDataPointSnapshot point) {
    return point.getLabels().get("command");
  }

  private static long micros(double seconds) {
    return Math.round(seconds * MICROS_PER_SECOND);
  }
}
