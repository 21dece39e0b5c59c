package io.raftwood.bench.torture.network;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;

/**
 * All network faults at one moment. They affect clients only through slow nodes.
 *
 * @param cut directions in which nothing passes
 * @param lossPercent share of the packets between nodes that is dropped, by the receiving node
 * @param slow nodes whose interface is slow
 * @param altered nodes that receive some packets with one byte changed
 * @param narrow nodes whose links to the others drop large packets
 */
public record LinkRules(
    Set<Link> cut,
    Map<Integer, Integer> lossPercent,
    Set<Integer> slow,
    Set<Integer> altered,
    Set<Integer> narrow) {
  /** No faults. */
  public static final LinkRules NONE =
      new LinkRules(Set.of(), Map.of(), Set.of(), Set.of(), Set.of());

  /**
   * Where a byte is altered, counted from the TCP header. Most messages between nodes have 200 to
   * 500 bytes, the first hundred of which say what kind they are.
   */
  private static final List<Integer> PLACES =
      List.of(60, 150, 200, 230, 260, 290, 320, 350, 400, 450, 600, 900, 1300);

  private static final int IP_HEADER = 20;
  private static final int NARROW_BYTES = 1000;

  public LinkRules {
    cut = Set.copyOf(cut);
    lossPercent = Map.copyOf(lossPercent);
    slow = Set.copyOf(slow);
    altered = Set.copyOf(altered);
    narrow = Set.copyOf(narrow);
  }

  /**
   * The packet filter of {@code node}, as input of {@code nft -f -}.
   *
   * @param nodes number of nodes
   * @param address the IPv4 address of each
   */
  String filter(int node, int nodes, IntFunction<String> address) {
    StringBuilder text = new StringBuilder("add table inet torture\nflush table inet torture\n");
    text.append("add chain inet torture input { type filter hook input priority 0; }\n");
    Set<Integer> senders = new TreeSet<>();
    cut.stream().filter(link -> link.to() == node).forEach(link -> senders.add(link.from()));
    for (int sender : senders) {
      text.append(rule(address.apply(sender))).append("drop\n");
    }
    int loss = lossPercent.getOrDefault(node, 0);
    for (int peer = 0; peer < nodes; peer++) {
      if (peer == node) {
        continue;
      }
      String rule = rule(address.apply(peer));
      if (loss > 0) {
        text.append(rule).append("numgen random mod 100 < ").append(loss).append(" drop\n");
      }
      if (altered.contains(node)) {
        text.append(alterations(address.apply(peer)));
      }
      if (narrow.contains(node) || narrow.contains(peer)) {
        // With segmentation offload, many segments arrive as one packet. Each would be too large.
        text.append(rule).append("meta length > ").append(NARROW_BYTES).append(" drop\n");
      }
    }
    return text.toString();
  }

  /**
   * Packets between namespaces are not copied to a wire: the kernel does not compute TCP's checksum
   * for them, and so does not notice.
   */
  private static String alterations(String sender) {
    StringBuilder text = new StringBuilder();
    for (int place : PLACES) {
      text.append(rule(sender))
          .append("ip length > ")
          .append(IP_HEADER + place)
          .append(" numgen random mod 100 < 2 @th,")
          .append(place * Byte.SIZE)
          .append(",8 set 0x5a\n");
    }
    return text.toString();
  }

  private static String rule(String sender) {
    return "add rule inet torture input ip saddr " + sender + " ";
  }
}
