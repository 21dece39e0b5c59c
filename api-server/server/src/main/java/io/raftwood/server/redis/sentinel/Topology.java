package io.raftwood.server.redis.sentinel;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.syntax.LockScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a Sentinel port or a cluster port says at one moment.
 *
 * @param self the name of this node
 * @param quorum how many nodes a Sentinel has to hear, itself included
 */
public record Topology(
    String self,
    long epoch,
    int quorum,
    Instance master,
    List<Instance> replicas,
    List<Instance> sentinels) {
  /**
   * A port of a node.
   *
   * @param type in Sentinel's words: {@code master}, {@code slave} or {@code sentinel}
   */
  public record Instance(String type, String node, String host, int port, boolean down) {
    /** The host and the port, as they stand in events. */
    String address() {
      return host + " " + port;
    }

    boolean isSameAs(Instance other) {
      return type.equals(other.type)
          && node.equals(other.node)
          && address().equals(other.address());
    }
  }

  /** The ID of {@code node}: forty hex digits, as clients expect. */
  public static String id(String node) {
    return LockScript.digest(Bytes.utf8(node));
  }

  /** An event, and the channel on which it is published. */
  record Event(String channel, String message) {}

  /** The events that lead here from {@code before}, for the master called {@code name}. */
  List<Event> eventsSince(Topology before, String name) {
    List<Event> events = new ArrayList<>();
    if (!master.isSameAs(before.master)) {
      String addresses = before.master.address() + " " + master.address();
      events.add(new Event("+switch-master", name + " " + addresses));
    }
    for (Instance now : instances().toList()) {
      Optional<Instance> known = before.instances().filter(now::isSameAs).findAny();
      if (known.isEmpty() && !now.equals(master)) {
        events.add(new Event("+" + now.type, details(now, name)));
      }
      if (now.down != known.map(Instance::down).orElse(false)) {
        events.add(new Event(now.down ? "+sdown" : "-sdown", details(now, name)));
      }
    }
    return events;
  }

  private Stream<Instance> instances() {
    return Stream.of(List.of(master), replicas, sentinels).flatMap(List::stream);
  }

  private String details(Instance instance, String name) {
    String own = instance.type + " " + nameOf(instance, name) + " " + instance.address();
    return instance.equals(master) ? own : own + " @ " + name + " " + master.address();
  }

  String nameOf(Instance instance, String masterName) {
    return instance.equals(master) ? masterName : instance.host + ":" + instance.port;
  }
}
