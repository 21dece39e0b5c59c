package io.raftwood.server.recovery;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.IoErrors;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.membership.join.DataDirectory;
import io.raftwood.membership.join.DataDirectoryException;
import io.raftwood.membership.join.HelloCodec;
import io.raftwood.membership.join.HelloRequest;
import io.raftwood.membership.join.HelloResponse;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.recovery.Recovery;
import io.raftwood.recovery.RecoveryAccount;
import io.raftwood.recovery.RecoveryMark;
import io.raftwood.recovery.RecoveryMessages;
import io.raftwood.recovery.RecoveryPlan;
import io.raftwood.recovery.RecoveryPlanner;
import io.raftwood.recovery.RecoveryRefusedException;
import io.raftwood.recovery.RecoveryStep;
import io.raftwood.recovery.RemoteSurvivor;
import io.raftwood.recovery.Survivor;
import io.raftwood.recovery.SurvivorState;
import io.raftwood.server.ServerNode;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.settings.ConfigTranslation;
import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Unsafe recovery, run on a survivor after a group has lost its majority. It holds the data
 * directory, so that no server runs on it, and serves nothing but the recovery. Blocks; for one
 * thread.
 */
public final class UnsafeRecovery implements AutoCloseable {
  private static final Duration ASK_TIME = Duration.ofSeconds(3);
  private static final int ROUNDS = 3;
  private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(1);
  private static final int ID_BYTES = 16;
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  private final ServerConfig config;
  private final DataDirectory data;
  private final RecoveryNode node;
  private final SecureRandom random = new SecureRandom();
  private final List<Survivor> others = new ArrayList<>();
  private final List<String> account = new ArrayList<>();

  private UnsafeRecovery(ServerConfig config, DataDirectory data, RecoveryNode node) {
    this.config = config;
    this.data = data;
    this.node = node;
  }

  /**
   * Locks the data directory of the node that {@code config} names, which must be stopped.
   *
   * @param faults is told when a replica fails: the process must end
   * @throws RecoveryRefusedException when the directory or the port cannot be used
   */
  public static UnsafeRecovery open(ServerConfig config, Consumer<String> faults) {
    DataDirectory data;
    try {
      data =
          DataDirectory.open(
              config.node().dataDir(), config.node().name(), ServerNode.STATE_ENTRIES);
    } catch (DataDirectoryException e) {
      throw new RecoveryRefusedException(e.getMessage());
    }
    try {
      RecoveryNode node =
          new RecoveryNode(config, data, (what, cause) -> faults.accept(what + ": " + cause));
      return new UnsafeRecovery(config, data, node);
    } catch (RuntimeException e) {
      data.close();
      throw e;
    }
  }

  /**
   * Looks for the other nodes of the cluster and makes a plan for those that assist.
   *
   * @throws RecoveryRefusedException when a node runs, when a majority is here, or when no plan can
   *     be made
   */
  public RecoveryPlan plan() {
    node.runtime()
        .serve(
            PeerMessageKind.RECOVERY_FACTS,
            request -> CompletableFuture.completedFuture(RecoveryMessages.encode(node.facts())));
    List<NodeRecord> silent = new ArrayList<>(node.others());
    for (int round = 0; round < ROUNDS && !silent.isEmpty(); round++) {
      if (round > 0) {
        pause();
      }
      silent.removeIf(this::assists);
    }
    return RecoveryPlanner.plan(
        survivors(), this::randomId, new RecoveryMark(data.path()).exists());
  }

  private List<SurvivorState> survivors() {
    return Stream.concat(Stream.of(node), others.stream()).map(Survivor::facts).toList();
  }

  /** What an operator has to know before confirming {@code plan}. */
  public List<String> describe(RecoveryPlan plan) {
    return Stream.concat(
            RecoveryAccount.lines(plan).stream(),
            RecoveryAccount.moments(plan, survivors()).stream())
        .toList();
  }

  /** Whether {@code other} assists; a node that runs as a server aborts the recovery. */
  private boolean assists(NodeRecord other) {
    Optional<Bytes> reply = ask(other, PeerMessageKind.RECOVERY_FACTS, RecoveryMessages.question());
    if (reply.isPresent()) {
      SurvivorState facts = facts(other, reply.get());
      others.add(new RemoteSurvivor(facts, other.raft(), node.runtime().transport()));
      return true;
    }
    HelloRequest hello = new HelloRequest(data.current(), ConfigTranslation.plan(config));
    if (ask(other, PeerMessageKind.HELLO, HelloCodec.encode(hello))
        .filter(said -> !isStranger(said))
        .isPresent()) {
      throw new RecoveryRefusedException(
          "node '"
              + other.name()
              + "' runs at "
              + other.raft()
              + ": if a majority can be started, start the nodes as usual; if not, stop it and"
              + " run 'raftwood admin unsafe-recover --assist' there");
    }
    return false;
  }

  /** Whether {@code reply} is from an unrelated cluster, which has a lost node's address now. */
  private boolean isStranger(Bytes reply) {
    try {
      HelloResponse said = HelloCodec.decodeReply(reply);
      Optional<String> cluster = said.identity().clusterId();
      // After an interrupted recovery, only the map has the former cluster's ID.
      return said.identity().formed()
          && said.showsFounder()
          && !cluster.equals(data.current().clusterId())
          && !cluster.equals(node.facts().map().map(ClusterMap::clusterId));
    } catch (MalformedBytesException e) {
      return false;
    }
  }

  private static SurvivorState facts(NodeRecord other, Bytes reply) {
    try {
      return RecoveryMessages.decodeFacts(reply);
    } catch (MalformedBytesException e) {
      throw new RecoveryRefusedException(
          "node '" + other.name() + "' runs another version: " + e.getMessage());
    }
  }

  private Optional<Bytes> ask(NodeRecord other, PeerMessageKind kind, Bytes message) {
    return node.runtime()
        .transport()
        .call(other.raft(), kind, message, ASK_TIME)
        .handle((reply, failure) -> Optional.ofNullable(reply))
        .join();
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(BETWEEN_ROUNDS.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String randomId() {
    byte[] bytes = new byte[ID_BYTES];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Adds {@code line} to the report file. */
  public void note(String line) {
    account.add(line);
  }

  /**
   * Executes {@code plan}.
   *
   * @param done receives a line for each completed step
   * @return the report file
   * @throws RecoveryRefusedException when it stopped midway; it may be run again
   */
  public Path run(RecoveryPlan plan, Consumer<String> done) {
    List<Survivor> survivors = new ArrayList<>(others);
    survivors.add(node);
    try {
      new Recovery(
              plan,
              survivors,
              line -> {
                note(line);
                done.accept(line);
              })
          .run();
    } catch (RecoveryRefusedException e) {
      note("STOPPED: " + e.getMessage());
      write();
      throw e;
    }
    return write();
  }

  /**
   * Executes the steps that another survivor's recovery sends, until that finishes.
   *
   * @param done receives a line for each completed step
   * @return the report file
   */
  public Path assist(Consumer<String> done) {
    CompletableFuture<Void> finished = new CompletableFuture<>();
    ExecutorService steps = Executors.newSingleThreadExecutor();
    try {
      node.runtime()
          .serve(
              PeerMessageKind.RECOVERY_STEP,
              message -> CompletableFuture.supplyAsync(() -> step(message, done, finished), steps));
      node.runtime()
          .serve(
              PeerMessageKind.RECOVERY_FACTS,
              request -> CompletableFuture.completedFuture(RecoveryMessages.encode(node.facts())));
      finished.join();
      // The reply to the last step is still in flight.
      pause();
    } finally {
      steps.shutdown();
    }
    return write();
  }

  private Bytes step(Bytes message, Consumer<String> done, CompletableFuture<Void> finished) {
    RecoveryMessages.Order order = RecoveryMessages.decodeStep(message);
    String line = node.execute(order.step(), order.plan());
    note(line);
    done.accept(line);
    if (order.step().equals(RecoveryStep.FINISH)) {
      finished.complete(null);
    }
    return Bytes.utf8(line);
  }

  private Path write() {
    Path file = data.path().resolve("unsafe-recover-" + STAMP.format(Instant.now()) + ".txt");
    try {
      DurableFiles.write(
          file, (String.join("\n", account) + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new RecoveryRefusedException(
          "the report cannot be written to " + file + ": " + IoErrors.reason(e));
    }
    return file;
  }

  @Override
  public void close() {
    node.close();
    data.close();
  }
}
