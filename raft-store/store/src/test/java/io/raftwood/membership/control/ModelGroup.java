package io.raftwood.membership.control;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.fixtures.SortedMapView;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupControl;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.OverlayBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A model of a Raft group: one log of committed states, of which each replica has a prefix. Its
 * commands are applied by the product's machines. Voters change by joint consensus.
 */
final class ModelGroup {
  static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);
  static final Duration TICK = Duration.ofMillis(250);

  private static final int COMMIT_ATTEMPTS = 12;

  final String name;
  final Map<PeerId, ModelReplica> running = new LinkedHashMap<>();
  private final World world;
  private final List<State> log = new ArrayList<>();
  private final SortedMapView rows = new SortedMapView();
  private final EntryApplier kernel = new EntryApplier(List.of());
  private ModelReplica leader;
  private long term;
  private long contactNanos;
  private boolean changing;

  /** {@code outgoing} is empty unless the configuration is joint. */
  record Configuration(List<PeerId> voters, List<PeerId> outgoing, List<PeerId> learners) {
    boolean votes(PeerId peer) {
      return voters.contains(peer) || outgoing.contains(peer);
    }

    boolean hasQuorum(Predicate<PeerId> among) {
      return isMajority(voters, among) && (outgoing.isEmpty() || isMajority(outgoing, among));
    }

    Configuration withLearners(List<PeerId> changed) {
      return new Configuration(voters, outgoing, changed);
    }
  }

  /** {@code seed} is the group that this entry has split off. */
  record State(
      Configuration configuration,
      Optional<ClusterMap> map,
      Ownership ownership,
      Optional<ModelGroup> seed) {}

  ModelGroup(World world, String name, List<PeerId> voters, List<PeerId> learners) {
    this.world = world;
    this.name = name;
    contactNanos = world.nanos();
    log.add(
        new State(
            new Configuration(voters, List.of(), learners),
            Optional.empty(),
            Ownership.INITIAL,
            Optional.empty()));
  }

  static boolean isMajority(List<PeerId> peers, Predicate<PeerId> among) {
    int count = 0;
    for (PeerId peer : peers) {
      count += among.test(peer) ? 1 : 0;
    }
    return 2 * count > peers.size();
  }

  State state(int index) {
    return log.get(index);
  }

  int lastIndex() {
    return log.size() - 1;
  }

  State last() {
    return log.get(lastIndex());
  }

  Configuration configuration() {
    return last().configuration();
  }

  Optional<ModelReplica> leader() {
    return Optional.ofNullable(leader).filter(replica -> running.get(replica.peer) == replica);
  }

  long term() {
    return term;
  }

  /** Applies {@code command} to the state that the founders begin with. */
  void found(Command command) {
    log.set(0, apply(command).state());
  }

  void tick() {
    boolean timedOut = world.nanos() - contactNanos > ELECTION_TIMEOUT.toNanos();
    if (leader().filter(this::reachesQuorum).isPresent()) {
      contactNanos = world.nanos();
      replicate();
      if (!configuration().outgoing().isEmpty() && !changing) {
        var unused = change(leader, () -> leaveJoint(leader));
      }
    } else if (timedOut && leader != null) {
      leader = null;
    } else if (timedOut) {
      running.values().stream()
          .filter(replica -> replica.index == lastIndex() && configuration().votes(replica.peer))
          .filter(replica -> reachesQuorum(replica) && world.random.nextBoolean())
          .findFirst()
          .ifPresent(this::elect);
    }
  }

  /** A replica is stopping. */
  void stop(ModelReplica replica) {
    running.remove(replica.peer);
    leader = leader == replica ? null : leader;
  }

  private void elect(ModelReplica replica) {
    leader = replica;
    term++;
    contactNanos = world.nanos();
  }

  private void replicate() {
    for (ModelReplica replica : List.copyOf(running.values())) {
      if (replica.index < lastIndex() && follows(replica) && world.random.nextInt(3) == 0) {
        replica.advance(lastIndex());
      }
    }
  }

  private boolean follows(ModelReplica replica) {
    return (configuration().votes(replica.peer)
            || configuration().learners().contains(replica.peer))
        && world.connects(leader.node, replica.node);
  }

  private boolean reachesQuorum(ModelReplica from) {
    return configuration()
        .hasQuorum(
            peer -> running.containsKey(peer) && world.connects(from.node, running.get(peer).node));
  }

  private boolean keepsUp(PeerId peer) {
    ModelReplica replica = running.get(peer);
    return replica != null
        && replica.index == lastIndex()
        && world.connects(leader.node, replica.node);
  }

  private record Applied(State state, Bytes result) {}

  CompletableFuture<Bytes> propose(ModelReplica by, Command command) {
    return commit(by, () -> apply(command));
  }

  private CompletableFuture<Bytes> commit(ModelReplica by, Supplier<Applied> entry) {
    CompletableFuture<Bytes> result = new CompletableFuture<>();
    world.soon(() -> commit(by, entry, result, COMMIT_ATTEMPTS));
    return result;
  }

  private void commit(
      ModelReplica by, Supplier<Applied> entry, CompletableFuture<Bytes> result, int attempts) {
    if (leader != by || attempts == 0) {
      result.completeExceptionally(new GroupUnavailableException(name + " has not committed"));
    } else if (!configuration().hasQuorum(this::keepsUp)) {
      world.network.after(TICK, () -> commit(by, entry, result, attempts - 1));
    } else {
      List<ModelReplica> storing =
          running.values().stream().filter(one -> follows(one) && keepsUp(one.peer)).toList();
      Applied applied = entry.get();
      log.add(applied.state());
      storing.forEach(replica -> replica.advance(lastIndex()));
      world.committed(this);
      result.complete(applied.result());
    }
  }

  private Applied apply(Command command) {
    OverlayBatch batch = new OverlayBatch(rows);
    if (command.family() == Family.CLUSTER.id()) {
      ClusterMachine machine = new ClusterMachine();
      Bytes result =
          machine.apply(
              new ApplyContext(batch, log.size(), 0, FeatureLevel.NEWEST), command.payload());
      rows.commit(batch);
      Bytes map = machine.query(new QueryContext(rows, 0), ClusterMachine.mapQuery().payload());
      return new Applied(
          new State(
              configuration(),
              ClusterMachine.decodeReply(map),
              Ownership.INITIAL,
              Optional.empty()),
          result);
    }
    Map<Bytes, Bytes> before = new TreeMap<>(rows.rows());
    kernel.apply(
        batch, kernel.position().index() + 1, term, EntryCodec.encode(0, List.of(command)));
    rows.commit(batch);
    Optional<ModelGroup> seed = Optional.empty();
    if (KernelCommand.decode(command.payload()) instanceof KernelCommand.Split split
        && kernel.ownership().epoch() > last().ownership().epoch()) {
      seed = Optional.of(child(split, before));
    }
    return new Applied(
        new State(configuration(), Optional.empty(), kernel.ownership(), seed), Bytes.EMPTY);
  }

  private ModelGroup child(KernelCommand.Split split, Map<Bytes, Bytes> cloned) {
    ModelGroup child = world.found(split.child(), split.founders(), List.of());
    child.rows.rows().putAll(cloned);
    child.kernel.load(child.rows);
    OverlayBatch batch = new OverlayBatch(child.rows);
    child.kernel.becomeChild(batch, term, split);
    child.rows.commit(batch);
    child.log.set(
        0,
        new State(
            child.configuration(), Optional.empty(), child.kernel.ownership(), Optional.empty()));
    return child;
  }

  CompletableFuture<Void> changeLearners(ModelReplica by, PeerId peer, boolean learns) {
    return change(
        by, () -> configure(by, now -> now.withLearners(with(now.learners(), peer, learns))));
  }

  /** As in the product, a new voter first catches up, and then stops being a learner. */
  CompletableFuture<Void> changeVoters(ModelReplica by, List<PeerId> voters) {
    List<PeerId> promoted = voters.stream().filter(peer -> !configuration().votes(peer)).toList();
    if (leader != by || !promoted.stream().allMatch(this::keepsUp)) {
      return CompletableFuture.failedFuture(new GroupUnavailableException("not caught up"));
    }
    return change(
        by,
        () ->
            configure(
                    by,
                    now ->
                        now.withLearners(
                            now.learners().stream()
                                .filter(peer -> !promoted.contains(peer))
                                .toList()))
                .thenCompose(done ->
                    configure(by, now -> new Configuration(voters, now.voters(), now.learners())))
                .thenCompose(done -> leaveJoint(by)));
  }

  private CompletableFuture<Bytes> leaveJoint(ModelReplica by) {
    return configure(by, now -> new Configuration(now.voters(), List.of(), now.learners()))
        .whenComplete((done, failure) ->
            leader = leader == by && !configuration().votes(by.peer) ? null : leader);
  }

  CompletableFuture<Void> transferLeadership(ModelReplica by, PeerId to) {
    if (leader != by || changing || !configuration().votes(to) || !keepsUp(to)) {
      return CompletableFuture.failedFuture(new GroupUnavailableException("no transfer"));
    }
    elect(running.get(to));
    return CompletableFuture.completedFuture(null);
  }

  private CompletableFuture<Void> change(
      ModelReplica by, Supplier<CompletableFuture<Bytes>> steps) {
    if (leader != by || changing) {
      return CompletableFuture.failedFuture(new GroupUnavailableException(GroupControl.BUSY));
    }
    changing = true;
    return steps.get().whenComplete((done, failure) -> changing = false).thenAccept(done -> {});
  }

  private CompletableFuture<Bytes> configure(ModelReplica by, UnaryOperator<Configuration> next) {
    return commit(
        by,
        () ->
            new Applied(
                new State(
                    next.apply(configuration()),
                    last().map(),
                    last().ownership(),
                    Optional.empty()),
                Bytes.EMPTY));
  }

  private static List<PeerId> with(List<PeerId> peers, PeerId peer, boolean included) {
    return Stream.concat(
            peers.stream().filter(one -> !one.equals(peer)),
            included ? Stream.of(peer) : Stream.empty())
        .toList();
  }
}
