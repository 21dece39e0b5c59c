package io.raftwood.server.config;

import static io.raftwood.server.config.Units.GIB;
import static io.raftwood.server.config.Units.KIB;
import static io.raftwood.server.config.Units.MIB;

import io.raftwood.memory.MemoryPlan;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.SnapshotSettings;
import java.time.Duration;

/** Settings of Raft replication. */
public record RaftConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<String> HOST =
      SECTION.add(
          "raft.host",
          SettingTypes.text(
              "a host name or IPv4 address, not 0.0.0.0",
              host -> Endpoint.isHost(host) && !host.equals("0.0.0.0")),
          "127.0.0.1",
          "Address that the Raft port listens on and that the other nodes connect to.");

  public String host() {
    return values.get(HOST);
  }

  public static final Setting<Integer> PORT =
      SECTION.add(
          "raft.port", SettingTypes.integer(1, 65_535), "9082", "Port for traffic between nodes.");

  public int port() {
    return values.get(PORT);
  }

  public static final Setting<Duration> ELECTION_TIMEOUT =
      SECTION.add(
          "raft.election-timeout",
          SettingTypes.duration(Duration.ofMillis(100), Duration.ofMinutes(1)),
          "2s",
          "Once a leader has been silent for this long, the others elect a new one. Each waits"
              + " up to a quarter longer, at random. Must be the same on all nodes.");

  public Duration electionTimeout() {
    return values.get(ELECTION_TIMEOUT);
  }

  public static final Setting<Duration> SNAPSHOT_INTERVAL =
      SECTION.add(
          "raft.snapshot-interval",
          SettingTypes.duration(Duration.ofSeconds(1), Duration.ofDays(1)),
          "5m",
          "Interval between snapshots of a group, which allow the Raft log to be truncated. A"
              + " snapshot is also taken after 128 MiB of log (the cache: 32 MiB).");

  public Duration snapshotInterval() {
    return values.get(SNAPSHOT_INTERVAL);
  }

  public static final Setting<Integer> SNAPSHOT_LOG_MARGIN =
      SECTION.add(
          "raft.snapshot-log-margin",
          SettingTypes.integer(0, 10_000_000),
          "10000",
          "The periodic snapshot is skipped while there are fewer new log entries than this.");

  public int snapshotLogMargin() {
    return values.get(SNAPSHOT_LOG_MARGIN);
  }

  public static final Setting<Long> SNAPSHOT_RATE =
      SECTION.add(
          "raft.snapshot-rate",
          SettingTypes.bytes(64 * KIB, 64 * GIB),
          Units.formatBytes(SnapshotSettings.DEFAULT.bytesPerSecond()),
          "Bytes per second at which this node copies snapshots from leaders, for all groups"
              + " together.");

  public long snapshotRate() {
    return values.get(SNAPSHOT_RATE);
  }

  public static final Setting<Integer> IN_FLIGHT_ENTRIES =
      SECTION.add(
          "raft.in-flight-entries",
          SettingTypes.integer(1, ProposalSettings.ENTRIES_IN_FLIGHT_MAX),
          String.valueOf(ProposalSettings.DEFAULT.entriesInFlightMax()),
          "Maximum number of a group's log entries in flight; more than 2 are used only between"
              + " distant nodes. Commands that wait meanwhile are batched into the next entry.");

  public int inFlightEntries() {
    return values.get(IN_FLIGHT_ENTRIES);
  }

  public static final Setting<Integer> QUEUE_COMMANDS_MAX =
      SECTION.add(
          "raft.queue-commands-max",
          SettingTypes.integer(1, 1_000_000),
          String.valueOf(ProposalSettings.DEFAULT.commandsMax()),
          "Maximum number of queued and in-flight commands in one group; further ones are"
              + " rejected (overloaded).");

  public int queueCommandsMax() {
    return values.get(QUEUE_COMMANDS_MAX);
  }

  public static final Setting<Long> QUEUE_BYTES_MAX =
      SECTION.add(
          "raft.queue-bytes-max",
          SettingTypes.bytes(MIB, 64 * GIB),
          MemoryPlan.PROPOSALS.bytes() / MIB + "MiB",
          "Total size of queued and in-flight commands in all groups of the node; further ones"
              + " are rejected (overloaded).");

  public long queueBytesMax() {
    return values.get(QUEUE_BYTES_MAX);
  }

  public static final Setting<Boolean> PREFER_LEADER =
      SECTION.add(
          "raft.prefer-leader",
          SettingTypes.flag(),
          "true",
          "Whether a group's first voter (master1) becomes its leader again once it is up and"
              + " has caught up. Must be the same on all nodes.");

  public boolean preferLeader() {
    return values.get(PREFER_LEADER);
  }

  public static final Setting<Boolean> CLI_RPC =
      SECTION.add(
          "raft.cli-rpc",
          SettingTypes.flag(),
          "false",
          "Whether the Raft port serves clients of JRaft's CliService. They need no password.");

  public boolean cliRpc() {
    return values.get(CLI_RPC);
  }

  public static final Setting<Duration> TIME_STEP_MAX =
      SECTION.add(
          "raft.time-step-max",
          SettingTypes.duration(Duration.ZERO, Duration.ofDays(3650)),
          "30d",
          "After an outage up to this long, a group's time steps forward by its length, so that"
              + " records expire on time. 0s turns steps off. Must be the same on all nodes.");

  public Duration timeStepMax() {
    return values.get(TIME_STEP_MAX);
  }

  public Endpoint endpoint() {
    return new Endpoint(host(), port());
  }
}
