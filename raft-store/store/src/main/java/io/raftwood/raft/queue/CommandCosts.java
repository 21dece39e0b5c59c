package io.raftwood.raft.queue;

import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.entry.BundleCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** What a group's leader has learned about the time that commands take to apply. Thread-safe. */
public final class CommandCosts {
  /** About 100 KiB. */
  private static final int KINDS_MAX = 1024;

  /** For so long, the last new kinds say something about the next one. */
  private static final long PRIOR_NANOS = 1_000_000_000;

  private final ToLongFunction<Command> kinds;
  private final LongSupplier nanoTime;
  private final Map<Long, KindCost> byKind = new LinkedHashMap<>(16, 0.75f, true);

  /** By family. Without them, scripts with values pasted into their texts would never batch. */
  private final Map<Integer, Prior> priors = new HashMap<>();

  /** What new kinds have cost, and when the last one came. */
  private record Prior(KindCost cost, long usedNanos) {}

  /** A command, or a part of a bundle. */
  record Part(KindCost cost, int bytes) {}

  /** The expected time of a command, which follows what is learned while the command waits. */
  public static final class Estimate {
    static final Estimate NONE = new Estimate(List.of(), false);

    final List<Part> parts;

    /** Whether a part is of {@link Command#ORDERED_KIND}. */
    final boolean ordered;

    private Estimate(List<Part> parts, boolean ordered) {
      this.ordered = ordered;
      this.parts = parts;
    }

    long nanos() {
      return nanos(KindCost::nanos);
    }

    long nanos(ToLongFunction<KindCost> costs) {
      long sum = 0;
      for (Part part : parts) {
        sum += costs.applyAsLong(part.cost());
      }
      return sum;
    }
  }

  /** {@code kinds} gives equal numbers to commands that take about equally long. */
  public CommandCosts(ToLongFunction<Command> kinds, LongSupplier nanoTime) {
    this.kinds = kinds;
    this.nanoTime = nanoTime;
  }

  /** The estimate with which {@code command} is submitted. */
  public Estimate estimate(Command command) {
    if (command.family() == Family.KERNEL.id()) {
      return Estimate.NONE;
    }
    List<Command> commands = partsOf(command);
    List<Part> parts = new ArrayList<>(commands.size());
    boolean ordered = false;
    for (Command part : commands) {
      long kind = kinds.applyAsLong(part);
      ordered |= kind == Command.ORDERED_KIND;
      parts.add(new Part(enter(kind, part.family()), part.payload().length()));
    }
    return new Estimate(parts, ordered);
  }

  /**
   * Whether {@code command} would be expected to take a whole turn if it were submitted now. Never
   * if it has an ordered part, which could be overtaken while it is declined and sent again.
   */
  public boolean fillsTurn(Command command) {
    Set<Long> unknown = new HashSet<>();
    long sum = 0;
    for (Command part : partsOf(command)) {
      long kind = kinds.applyAsLong(part);
      if (kind == Command.ORDERED_KIND) {
        return false;
      }
      sum += peek(kind, part.family(), unknown);
    }
    return sum >= FairQueue.TURN_NANOS;
  }

  private static List<Command> partsOf(Command command) {
    return command.family() == Family.BUNDLE.id()
        ? BundleCodec.commands(command.payload())
        : List.of(command);
  }

  private synchronized long peek(long kind, int family, Set<Long> unknown) {
    KindCost cost = byKind.get(kind);
    if (cost == null) {
      return unknown.add(kind) ? prior(family).nanos() : FairQueue.TURN_NANOS;
    }
    return cost.isKnown() ? cost.nanos() : FairQueue.TURN_NANOS;
  }

  private synchronized KindCost enter(long kind, int family) {
    KindCost cost = byKind.get(kind);
    if (cost != null) {
      cost.recurs();
      return cost;
    }
    if (byKind.size() == KINDS_MAX) {
      byKind.remove(byKind.keySet().iterator().next());
    }
    cost = new KindCost(Optional.of(prior(family)));
    byKind.put(kind, cost);
    return cost;
  }

  private KindCost prior(int family) {
    long now = nanoTime.getAsLong();
    Prior last = priors.get(family);
    boolean recent = last != null && now - last.usedNanos() < PRIOR_NANOS;
    KindCost cost = recent ? last.cost() : KindCost.slowStart();
    priors.put(family, new Prior(cost, now));
    return cost;
  }
}
