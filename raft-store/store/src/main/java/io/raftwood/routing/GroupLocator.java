package io.raftwood.routing;

import io.raftwood.peer.NodeAddress;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRule;
import io.raftwood.slot.SlotSpan;
import java.util.List;
import java.util.Optional;

/** Routing's in-memory view of the cluster. Thread-safe; never blocks. */
public interface GroupLocator {
  /** The name of the group that owns {@code slot}; absent before the cluster map is known. */
  Optional<String> groupOf(int slot);

  /** The group that owns {@code key} under the cluster's slot rule. */
  default Optional<String> groupOf(RoutingKey key) {
    return groupOf(key.placement(SlotRule.WHOLE_NAME));
  }

  /** Whether the slot rule is being changed, so that keys that depend on it have no group. */
  default boolean isRuleChanging() {
    return false;
  }

  /** The cluster's slot epoch: the highest of any group. */
  default int slotEpoch() {
    return 0;
  }

  /** The slot epoch since which {@code group} has its slots. */
  default int slotEpochOf(String group) {
    return 0;
  }

  /** The slot epoch of the last step of a change of the slot rule. */
  default int ruleEpoch() {
    return 0;
  }

  /** Records that {@code group} has moved past {@code slotEpoch}. */
  default void moved(String group, int slotEpoch) {}

  /** Takes note that {@code command} needed all of {@code span} in one group. */
  default void together(String command, SlotSpan span) {}

  /** The leader of {@code group} as reported by other nodes. */
  Optional<String> leaderOf(String group);

  /** Whether {@code node} has reported lately. */
  default boolean hears(String node) {
    return false;
  }

  /** The nodes that should host {@code group}, in preference order. */
  List<String> hostsOf(String group);

  /** Where {@code node} is reached on its Raft port. */
  Optional<NodeAddress> raftAddressOf(String node);

  /** This node's name. */
  String self();
}
