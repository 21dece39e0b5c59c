package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.disk.StoppedNodeFiles;
import io.raftwood.bench.torture.machine.CallFaults.Call;
import io.raftwood.bench.torture.machine.CallFaults.Effect;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Maps each kind of fault to its implementation. */
final class FaultActions {
  private FaultActions() {}

  /**
   * Injects a fault.
   *
   * @param runTime of the whole run: pauses take a quarter of it at most
   * @return its target, for reports
   * @throws FaultNotDoneException if it has no possible target
   */
  static String execute(FaultKind kind, FaultContext strike, Duration runTime) throws IOException {
    return switch (kind.means()) {
      case PROCESSES -> process(kind, strike, runTime);
      case REQUESTS -> requests(kind, strike);
      case SEQUENCE -> sequence(kind, strike);
      case NETWORK -> network(kind, strike);
      case DISKS -> disk(kind, strike);
      case CALLS -> calls(kind, strike);
      case FILES -> files(kind, strike);
      case CLOCKS -> clocks(kind, strike);
    };
  }

  private static String process(FaultKind kind, FaultContext strike, Duration runTime)
      throws IOException {
    return switch (kind) {
      case KILL_ONE -> ProcessFaults.kill(strike, List.of(strike.anyNode()));
      case KILL_LEADER -> ProcessFaults.kill(strike, List.of(strike.leader()));
      case KILL_MAJORITY -> ProcessFaults.kill(strike, strike.majority());
      case KILL_ALL -> ProcessFaults.kill(strike, strike.allShuffled());
      case PAUSE_ONE -> ProcessFaults.pause(strike, List.of(strike.anyNode()), runTime);
      case PAUSE_LEADER -> ProcessFaults.pause(strike, List.of(strike.leader()), runTime);
      case PAUSE_MAJORITY -> ProcessFaults.pause(strike, strike.majority(), runTime);
      case RESTART_LOOP -> ProcessFaults.restartLoop(strike);
      case FREEZE_LOOP -> ProcessFaults.freezeLoop(strike);
      default -> throw new IllegalArgumentException(kind + " is no fault of processes");
    };
  }

  private static String requests(FaultKind kind, FaultContext strike) throws IOException {
    return switch (kind) {
      case LEADER_TRANSFER -> ProcessFaults.transferLeaders(strike);
      case SNAPSHOT_STORM -> ProcessFaults.takeSnapshots(strike);
      case LARGE_VALUES -> LargeValueFaults.putSome(strike);
      case PLAIN_SPLIT -> SplitFaults.plain(strike);
      case PLAIN_PIN -> PinFaults.plain(strike);
      case MEMBERSHIP -> MembershipFaults.changeVoters(strike);
      default -> throw new IllegalArgumentException(kind + " is not done by requests");
    };
  }

  private static String sequence(FaultKind kind, FaultContext strike) throws IOException {
    return switch (kind) {
      case SPLIT -> SplitFaults.disturbed(strike);
      case PIN -> PinFaults.disturbed(strike);
      case FAILOVER -> LeaderDeath.measure(strike);
      case RESTART_UNAPPLIED -> UnappliedLog.restart(strike);
      case STANDBY -> VoterChangeFaults.standby(strike);
      case PROMOTE_RESTARTED -> VoterChangeFaults.promoteRestarted(strike);
      default -> throw new IllegalArgumentException(kind + " is no sequence");
    };
  }

  private static String network(FaultKind kind, FaultContext strike) throws IOException {
    return switch (kind) {
      case ISOLATE_ONE -> NetworkFaults.isolate(strike, strike.anyNode());
      case ISOLATE_LEADER -> NetworkFaults.isolate(strike, strike.leader());
      case DEAF -> NetworkFaults.deafen(strike, strike.oftenLeader());
      case MUTE -> NetworkFaults.mute(strike, strike.oftenLeader());
      case MAJORITY_RING -> NetworkFaults.majorityRing(strike);
      case BRIDGE -> NetworkFaults.bridge(strike);
      case SWIZZLE_CLOG -> NetworkFaults.swizzleClog(strike);
      case SPLIT_CHANGE -> VoterChangeFaults.split(strike);
      default -> packets(kind, strike);
    };
  }

  private static String packets(FaultKind kind, FaultContext strike) throws IOException {
    return switch (kind) {
      case PACKET_LOSS -> NetworkFaults.losePackets(strike, 5 + strike.random().nextInt(30));
      case SLOW_LINK -> NetworkFaults.slowLink(strike);
      case FLIP_MESSAGE -> NetworkFaults.flipMessages(strike);
      case LARGE_PACKETS -> NetworkFaults.dropLargePackets(strike);
      default -> throw new IllegalArgumentException(kind + " is no fault of the network");
    };
  }

  private static String disk(FaultKind kind, FaultContext strike) throws IOException {
    return switch (kind) {
      case POWER_CUT -> DiskFaults.cutPower(strike, strike.allShuffled());
      case DISK_FAILS -> DiskFaults.failDisk(strike, strike.oftenLeader());
      case DISK_FULL -> DiskFaults.fillDisk(strike, strike.oftenLeader());
      default -> throw new IllegalArgumentException(kind + " is no fault of disks");
    };
  }

  private static String calls(FaultKind kind, FaultContext strike) throws IOException {
    return switch (kind) {
      case SYNC_FAILS -> DiskFaults.failSyncs(strike, strike.oftenLeader());
      case SLOW_SYNC -> DiskFaults.slowSyncs(strike, strike.oftenLeader());
      case HUNG_SYNC -> CallHindrances.hang(strike, strike.oftenLeader(), Call.SYNC);
      case HUNG_DISK -> CallHindrances.hang(strike, strike.oftenLeader(), Call.DISK);
      case DNS_FAILS -> CallHindrances.everywhere(strike, Call.LOOKUP, Effect.FAIL);
      case DNS_HANGS -> CallHindrances.everywhere(strike, Call.LOOKUP, Effect.HANG);
      case LOG_UNREAD -> CallHindrances.everywhere(strike, Call.LOG, Effect.HANG);
      default -> throw new IllegalArgumentException(kind + " is no fault of calls");
    };
  }

  private static String files(FaultKind kind, FaultContext strike) throws IOException {
    return switch (kind) {
      case FLIP_LOG -> DamageFaults.strike(strike, StoppedNodeFiles.LOG::flip);
      case FLIP_VOTE -> DamageFaults.strike(strike, StoppedNodeFiles.VOTE::flip);
      case FLIP_TABLET -> DamageFaults.strike(strike, StoppedNodeFiles.TABLET::flip);
      case FLIP_SNAPSHOT -> DamageFaults.strike(strike, StoppedNodeFiles.SNAPSHOT::flip);
      case CUT_LOG -> DamageFaults.strike(strike, StoppedNodeFiles.LOG::cut);
      case CUT_TABLET -> DamageFaults.strike(strike, StoppedNodeFiles.TABLET::cut);
      case CUT_SNAPSHOT -> DamageFaults.strike(strike, StoppedNodeFiles.SNAPSHOT::cut);
      default -> throw new IllegalArgumentException(kind + " is no fault of files");
    };
  }

  private static String clocks(FaultKind kind, FaultContext strike) throws IOException {
    return switch (kind) {
      case CLOCK_JUMP -> ClockFaults.jump(strike, strike.oftenLeader());
      case CLOCK_DRIFT -> ClockFaults.drift(strike);
      default -> throw new IllegalArgumentException(kind + " is no fault of clocks");
    };
  }
}
