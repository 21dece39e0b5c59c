package io.raftwood.bench.torture.cluster;

import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.torture.network.NodePorts;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A client that puts values larger than the workloads', up to the size limit. */
public final class LargePuts {
  /** The largest value. */
  public static final int BYTES_MAX = (32 << 20) - 1;

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final List<NodePorts> nodes;
  private final Placements placements;

  LargePuts(List<NodePorts> nodes, Placements placements) {
    this.nodes = List.copyOf(nodes);
    this.placements = placements;
  }

  /**
   * Puts a value.
   *
   * @param asked the node that receives the request
   * @param group the data group that it goes to
   * @param number which of its keys: there are few, so that disks do not fill up
   * @return whether the put was acknowledged
   */
  public boolean put(int asked, String group, int number, int bytes) {
    Optional<ObservedPlacement> slots =
        placements.dataGroups().stream().filter(one -> one.group().equals(group)).findFirst();
    if (slots.isEmpty()) {
      return false;
    }
    byte[] value = new byte[bytes];
    Arrays.fill(value, (byte) ('a' + number));
    try (HustdbClient client = new HustdbClient(nodes.get(asked).http(), TIMEOUT)) {
      String target = "/put?key=" + key(slots.get(), number);
      KvResponse response = client.ask("POST", target, List.of(), value, true);
      return response.meaning() == KvResponse.Meaning.OK;
    }
  }

  static String key(ObservedPlacement group, int number) {
    return group.key("large-", number);
  }
}
