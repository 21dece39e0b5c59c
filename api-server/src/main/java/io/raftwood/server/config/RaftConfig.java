package io.raftwood.server.config;

import static io.raftwood.server.config.Units.GIB;
import static io.raftwood.server.config.Units.MIB;

import java.time.Duration;
import java.util.List;

/**
 * Replication.
 *
 * @param host address that the Raft port binds to and that the other nodes reach it by
 * @param port 1..65535
 * @param electionTimeout silence of a leader after which a new one is elected
 * @param snapshotInterval time between two snapshots of a group
 * @param snapshotLogMargin new log entries below which a timed snapshot is left out
 * @param inFlightEntries log entries of a group that may be on their way
 * @param queueCommandsMax commands that may wait in a group's proposal queue
 * @param queueBytesMax bytes of proposals of all groups that may wait or be on their way
 * @param preferLeader whether leadership returns to each group's first voter
 * @param cliRpc whether clients of JRaft's CliService are answered
 * @param timeStepMax the longest outage that replicated time steps over
 */
public record RaftConfig(
    String host,
    int port,
    Duration electionTimeout,
    Duration snapshotInterval,
    int snapshotLogMargin,
    int inFlightEntries,
    int queueCommandsMax,
    long queueBytesMax,
    boolean preferLeader,
    boolean cliRpc,
    Duration timeStepMax) {

  public static final Setting<String> HOST =
      new Setting<>(
          "raft.host",
          SettingTypes.text(
              "a host name or IPv4 address, not 0.0.0.0",
              host -> Endpoint.isHost(host) && !host.equals("0.0.0.0")),
          "127.0.0.1",
          "Address that the Raft port listens on and that the other nodes connect to.");

  public static final Setting<Integer> PORT =
      new Setting<>(
          "raft.port", SettingTypes.integer(1, 65_535), "9082", "Port for traffic between nodes.");

  public static final Setting<Duration> ELECTION_TIMEOUT =
      new Setting<>(
          "raft.election-timeout",
          SettingTypes.duration(Duration.ofMillis(100), Duration.ofMinutes(1)),
          "2s",
          "Once a leader has been silent for this long, the others elect a new one. Each waits up"
              + " to a quarter longer, at random. Equal on all nodes.");

  public static final Setting<Duration> SNAPSHOT_INTERVAL =
      new Setting<>(
          "raft.snapshot-interval",
          SettingTypes.duration(Duration.ofSeconds(1), Duration.ofDays(1)),
          "5m",
          "Time between two snapshots of a group, which let older log be deleted. After 128 MiB"
              + " of log there is one in any case; for the cache after 32 MiB.");

  public static final Setting<Integer> SNAPSHOT_LOG_MARGIN =
      new Setting<>(
          "raft.snapshot-log-margin",
          SettingTypes.integer(0, 10_000_000),
          "10000",
          "No snapshot is taken by time alone while there are fewer new log entries than this.");

  public static final Setting<Integer> IN_FLIGHT_ENTRIES =
      new Setting<>(
          "raft.in-flight-entries",
          SettingTypes.integer(1, 16),
          "2",
          "Log entries of a group that may be under way at once. Commands that wait meanwhile"
              + " share the next entry.");

  public static final Setting<Integer> QUEUE_COMMANDS_MAX =
      new Setting<>(
          "raft.queue-commands-max",
          SettingTypes.integer(1, 1_000_000),
          "16384",
          "Commands that may wait or be under way in one group; further ones are refused"
              + " (overloaded).");

  public static final Setting<Long> QUEUE_BYTES_MAX =
      new Setting<>(
          "raft.queue-bytes-max",
          SettingTypes.bytes(MIB, 64 * GIB),
          "100MiB",
          "Bytes of commands that may wait or be under way in all groups of the node together;"
              + " further ones are refused (overloaded).");

  public static final Setting<Boolean> PREFER_LEADER =
      new Setting<>(
          "raft.prefer-leader",
          SettingTypes.flag(),
          "true",
          "Whether a group's first voter (master1) becomes its leader again once it is up and has"
              + " caught up. Equal on all nodes.");

  public static final Setting<Boolean> CLI_RPC =
      new Setting<>(
          "raft.cli-rpc",
          SettingTypes.flag(),
          "false",
          "Whether the Raft port answers clients of JRaft's CliService. They need no password.");

  public static final Setting<Duration> TIME_STEP_MAX =
      new Setting<>(
          "raft.time-step-max",
          SettingTypes.duration(Duration.ZERO, Duration.ofDays(3650)),
          "30d",
          "After an outage up to this long, a group's time steps forward by its length, so that"
              + " records expire on time. 0s turns steps off. Equal on all nodes.");

  /** All of them, in the order of the documentation. */
  static final List<Setting<?>> ALL =
      List.of(
          HOST,
          PORT,
          ELECTION_TIMEOUT,
          SNAPSHOT_INTERVAL,
          SNAPSHOT_LOG_MARGIN,
          IN_FLIGHT_ENTRIES,
          QUEUE_COMMANDS_MAX,
          QUEUE_BYTES_MAX,
          PREFER_LEADER,
          CLI_RPC,
          TIME_STEP_MAX);

  /** Checks the ranges. */
  public RaftConfig {
    HOST.require(host);
    PORT.require(port);
    ELECTION_TIMEOUT.require(electionTimeout);
    SNAPSHOT_INTERVAL.require(snapshotInterval);
    SNAPSHOT_LOG_MARGIN.require(snapshotLogMargin);
    IN_FLIGHT_ENTRIES.require(inFlightEntries);
    QUEUE_COMMANDS_MAX.require(queueCommandsMax);
    QUEUE_BYTES_MAX.require(queueBytesMax);
    TIME_STEP_MAX.require(timeStepMax);
  }

  /** Host and port together. */
  public Endpoint endpoint() {
    return new Endpoint(host, port);
  }
}
