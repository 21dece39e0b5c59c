package io.raftwood.bench.compare;

import io.raftwood.bench.load.JobLoad;
import io.raftwood.bench.load.JobRun;
import io.raftwood.bench.load.KeyDistribution;
import io.raftwood.bench.load.LoadPlan;
import io.raftwood.bench.load.LoadReport;
import io.raftwood.bench.load.LoadRun;
import io.raftwood.bench.servers.ComparedWorkload;
import io.raftwood.bench.servers.Peer;
import io.raftwood.bench.wire.RedisLoad;
import io.raftwood.bench.wire.RequestShape;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs the same load on every peer in turn, for several rounds, so that background activity on the
 * machine affects all of them alike.
 */
final class CompareRun {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
  private static final int PRELOAD_CONNECTIONS = 64;

  /** Shorter parts of a warm-up would be spent on connecting. */
  private static final Duration PART_MIN = Duration.ofMillis(250);

  private final Settings settings;
  private final Consumer<String> progress;

  private final Set<DataSet> loaded = new HashSet<>();

  /**
   * Another one whenever a workload has its turn, the same for all peers. A short turn asks for a
   * small part of many keys, and would find them in a cache if they were those of the last turn.
   */
  private long seed;

  /**
   * The settings shared by all peers.
   *
   * @param connections of each load; several are measured one after another
   * @param keys different ones, all there before
   * @param valueBytes of each value
   * @param rounds how often each peer has its turn
   * @param warmUp of each peer that is compiled while it runs, before its first turn of a workload
   * @param duration of each turn
   * @param ratePerSecond requests at a constant rate (open loop); 0 = as fast as responses come
   * @param toLeader whether all connections go to the leader, where there is one
   */
  record Settings(
      List<Integer> connections,
      int keys,
      int valueBytes,
      int rounds,
      Duration warmUp,
      Duration duration,
      long ratePerSecond,
      boolean toLeader) {}

  /** Keys that servers hold. By endpoints: two peers can be the same servers, asked in two ways. */
  private record DataSet(List<InetSocketAddress> endpoints, Optional<RedisLoad> writes) {}

  /** One workload on one peer with one number of connections. */
  record Cell(ComparedWorkload workload, String peer, int connections) {
    /** A job queue has its own number of connections. */
    static Cell of(ComparedWorkload workload, Peer peer, int connections) {
      return new Cell(
          workload, peer.name(), workload.jobLoad().map(JobLoad::connections).orElse(connections));
    }
  }

  CompareRun(Settings settings, Consumer<String> progress) {
    this.settings = settings;
    this.progress = progress;
  }

  /**
   * Runs all rounds of one workload, then those of the next.
   *
   * @return the reports of each cell, one for each round, in the order of the workloads and peers
   */
  Map<Cell, List<LoadReport>> run(List<ComparedWorkload> workloads, List<Peer> peers)
      throws IOException, InterruptedException {
    Map<Cell, List<LoadReport>> reports = new LinkedHashMap<>();
    for (ComparedWorkload workload : workloads) {
      reports.putAll(alternate(List.of(workload), peers));
    }
    return reports;
  }

  /**
   * Like {@link #run}, but each round has all workloads: so they can be compared with each other.
   * One number of connections comes after the other, each in all rounds.
   */
  Map<Cell, List<LoadReport>> alternate(List<ComparedWorkload> workloads, List<Peer> peers)
      throws IOException, InterruptedException {
    Map<Cell, List<LoadReport>> reports = new LinkedHashMap<>();
    boolean first = true;
    for (int connections : settings.connections()) {
      for (int round = 0; round < settings.rounds(); round++) {
        round(workloads, connections, first, peers, reports);
        first = false;
      }
    }
    return reports;
  }

  private void round(
      List<ComparedWorkload> workloads,
      int connections,
      boolean first,
      List<Peer> peers,
      Map<Cell, List<LoadReport>> reports)
      throws IOException, InterruptedException {
    for (ComparedWorkload workload : workloads) {
      seed++;
      for (Peer peer : peers.stream().filter(one -> one.offers(workload)).toList()) {
        Cell cell = Cell.of(workload, peer, connections);
        List<LoadReport> rounds = reports.computeIfAbsent(cell, key -> new ArrayList<>());
        int round = rounds.size() + 1;
        String what = workload.token() + " of " + peer.name() + ", round " + round + ": ";
        preload(peer, workload, what);
        if (first && peer.compilesItself()) {
          warmUp(peer, cell, what);
        }
        LoadPlan plan =
            plan(peer, cell, seed, settings.duration().dividedBy(4), settings.duration());
        rounds.add(load(peer, cell, plan, what));
      }
    }
  }

  /** Runs the rounds of one peer without a pause or a warm-up, and measures all of their time. */
  List<LoadReport> backToBack(ComparedWorkload workload, Peer peer)
      throws IOException, InterruptedException {
    Cell cell = Cell.of(workload, peer, settings.connections().get(0));
    List<LoadReport> rounds = new ArrayList<>();
    for (int round = 1; round <= settings.rounds(); round++) {
      LoadPlan plan = plan(peer, cell, round, Duration.ZERO, settings.duration());
      rounds.add(load(peer, cell, plan, "round " + round + " of " + settings.rounds() + ": "));
    }
    return rounds;
  }

  private LoadReport load(Peer peer, Cell cell, LoadPlan plan, String what)
      throws IOException, InterruptedException {
    Optional<JobLoad> queue = cell.workload().jobLoad();
    if (queue.isEmpty()) {
      return new LoadRun(plan, peer.processes(), line -> progress.accept(what + line)).run();
    }
    progress.accept(what + "running jobs");
    return new JobRun(queue.get(), plan, peer.processes()).run();
  }

  /**
   * In short parts, each with new connections as a turn has them. On connections that stay open a
   * server would not compile its handshakes of TLS, and would do that while it is measured.
   */
  private void warmUp(Peer peer, Cell cell, String what) throws IOException, InterruptedException {
    Duration length = Collections.max(List.of(PART_MIN, settings.duration().dividedBy(2)));
    long parts = settings.warmUp().plus(length).minusNanos(1).dividedBy(length);
    for (long part = 1; part <= parts; part++) {
      String where = what + "part " + part + " of " + parts + " before it: ";
      LoadPlan plan = plan(peer, cell, -part, length, LoadPlan.Timing.DURATION_MIN);
      load(peer, cell, plan, where);
    }
  }

  /** Writes the keys of all workloads now, instead of before the first turn of each. */
  void preload(List<ComparedWorkload> workloads, List<Peer> peers)
      throws IOException, InterruptedException {
    for (Peer peer : peers) {
      for (ComparedWorkload workload : workloads.stream().filter(peer::offers).toList()) {
        preload(peer, workload, peer.name() + ": ");
      }
    }
  }

  /** Writes the keys that {@code workload} needs, unless the servers have them. */
  private void preload(Peer peer, ComparedWorkload workload, String what)
      throws IOException, InterruptedException {
    Optional<RedisLoad> writes = workload.redisLoad().flatMap(RedisLoad::preloading);
    if (workload.jobLoad().isPresent()
        || !peer.offers(ComparedWorkload.PUT)
        || !loaded.add(new DataSet(peer.endpoints(), writes))) {
      return;
    }
    RequestShape shape =
        new RequestShape(Optional.empty(), settings.keys(), settings.valueBytes(), seed, 1, writes);
    LoadPlan plan =
        new LoadPlan(
            peer.asked(settings.toLeader()),
            PRELOAD_CONNECTIONS,
            1,
            1,
            new LoadPlan.Workload(
                ComparedWorkload.PUT.mix(), shape, KeyDistribution.uniform, true, peer.dialect()),
            new LoadPlan.Timing(Duration.ZERO, LoadPlan.Timing.DURATION_MIN, REQUEST_TIMEOUT, 0));
    new LoadRun(plan, peer.processes(), line -> progress.accept(what + line)).run();
  }

  private LoadPlan plan(Peer peer, Cell cell, long draw, Duration unmeasured, Duration measured)
      throws IOException {
    ComparedWorkload what = cell.workload();
    LoadPlan.Workload workload =
        new LoadPlan.Workload(
            what.mix(),
            new RequestShape(
                peer.consistency(what),
                settings.keys(),
                settings.valueBytes(),
                draw,
                what.calls(),
                what.redisLoad()),
            KeyDistribution.uniform,
            false,
            peer.dialect());
    return new LoadPlan(
        peer.asked(settings.toLeader()),
        cell.connections(),
        1,
        1,
        workload,
        new LoadPlan.Timing(unmeasured, measured, REQUEST_TIMEOUT, settings.ratePerSecond()));
  }
}
