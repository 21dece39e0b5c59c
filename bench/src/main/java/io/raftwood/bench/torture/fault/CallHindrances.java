package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.machine.CallFaults.Call;
import io.raftwood.bench.torture.machine.CallFaults.Effect;
import java.io.IOException;
import java.util.List;

/** Calls of the C library that hang or fail. Each method returns its target. */
final class CallHindrances {
  private CallHindrances() {}

  /** One kind of call blocks at one node. */
  static String hang(FaultContext strike, int node, Call call) throws IOException {
    strike.cluster().calls().hinder(List.of(node), call, Effect.HANG, strike::last);
    return strike.cluster().name(node);
  }

  /**
   * Hinders all nodes while leadership moves, which makes them dial and log. None may be starting:
   * it needs its own name for that.
   */
  static String everywhere(FaultContext strike, Call call, Effect effect) throws IOException {
    strike.awaitWhole();
    List<Integer> all = strike.allShuffled();
    strike.cluster().calls().hinder(all, call, effect, () -> ProcessFaults.transferLeaders(strike));
    return strike.names(all);
  }
}
