package io.raftwood.server.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Logs who has changed what, and who was denied access. Every event gets a line, or is counted in a
 * summary within a minute. A change is summed up only with its own repetitions, so no flood can
 * hide it. Thread-safe.
 */
public final class AuditLog {
  /** Lines in a period for one {@linkplain AuditEvent#kind kind} of event. */
  static final int LINES_MAX = 10;

  /** More, since each of these lines has positions of its own. */
  static final int FLUSH_LINES_MAX = 100;

  /** Bounds each of the two tables. */
  static final int KINDS_MAX = 100;

  private final Consumer<String> lines;
  private final Executor afterPeriod;
  private final Map<String, Repetitions> changes = new LinkedHashMap<>();
  private final Map<String, Repetitions> refusals = new LinkedHashMap<>();
  private long otherRefusals;

  /** Writes to the node's log. */
  public AuditLog() {
    this(
        LoggerFactory.getLogger(AuditLog.class)::info,
        CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES));
  }

  AuditLog(Consumer<String> lines, Executor afterPeriod) {
    this.lines = lines;
    this.afterPeriod = afterPeriod;
  }

  /** Logs what the cluster does by itself, which has no client and comes in no floods. */
  public static void addOwn(String action, String details, String outcome) {
    LoggerFactory.getLogger(AuditLog.class)
        .info("action={}{} outcome={}", action, details, outcome);
  }

  /** Logs or counts {@code event}. */
  public synchronized void add(AuditEvent event) {
    if (changes.isEmpty() && refusals.isEmpty()) {
      afterPeriod.execute(this::summarize);
    }
    Map<String, Repetitions> kinds = event.refused() ? refusals : changes;
    String kind = event.kind();
    if (kinds.size() < KINDS_MAX || kinds.containsKey(kind)) {
      kinds.computeIfAbsent(kind, first -> new Repetitions()).add(event);
    } else if (event.refused()) {
      otherRefusals++;
    } else {
      lines.accept(event.line());
    }
  }

  /** Ends the period, and logs what was only counted in it. */
  public synchronized void summarize() {
    for (Map<String, Repetitions> kinds : List.of(changes, refusals)) {
      kinds.forEach((kind, repetitions) -> repetitions.summarize(kind));
      kinds.clear();
    }
    if (otherRefusals > 0) {
      lines.accept("action=other outcome=refused repeated=" + otherRefusals);
      otherRefusals = 0;
    }
  }

  private final class Repetitions {
    private int logged;
    private long counted;
    private String firstBefore = "";
    private String lastBefore = "";

    void add(AuditEvent event) {
      if (logged < (event.before().isEmpty() ? LINES_MAX : FLUSH_LINES_MAX)) {
        logged++;
        lines.accept(event.line());
      } else {
        firstBefore = counted == 0 ? event.before() : firstBefore;
        lastBefore = event.before();
        counted++;
      }
    }

    void summarize(String kind) {
      if (counted > 0) {
        String positions =
            lastBefore.isEmpty() ? "" : " before=" + firstBefore + " before-last=" + lastBefore;
        lines.accept(kind + " repeated=" + counted + positions);
      }
    }
  }
}
