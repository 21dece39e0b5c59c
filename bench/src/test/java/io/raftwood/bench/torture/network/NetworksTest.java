package io.raftwood.bench.torture.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The network on loopback. */
class NetworksTest {
  private static final int FIRST_PORT = 25_000;

  @Test
  void loopbackGivesEachNodeTwoPortsAndRefusesToHinder() throws IOException {
    try (Network network = Networks.open(Networks.Choice.LOOPBACK, 5, FIRST_PORT)) {
      Set<Integer> ports = new HashSet<>();
      for (int node = 0; node < 5; node++) {
        ports.add(network.address(node).httpPort());
        ports.add(network.address(node).raftPort());
        assertThat(network.enter(node)).isEmpty();
      }
      assertThat(ports).hasSize(10).allMatch(port -> port >= FIRST_PORT);
      assertThat(network.limitation()).contains("loopback was asked for");
      network.apply(LinkRules.NONE);
      LinkRules cut = new LinkRules(Link.both(0, 1), Map.of(), Set.of(), Set.of(), Set.of());
      assertThatThrownBy(() -> network.apply(cut)).isInstanceOf(IOException.class);
    }
  }

  @Test
  void portsInUseAreLeftOut() throws IOException {
    int free;
    try (Network network = Networks.open(Networks.Choice.LOOPBACK, 1, FIRST_PORT)) {
      free = network.address(0).httpPort();
    }
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), free));
      try (Network network = Networks.open(Networks.Choice.LOOPBACK, 1, free)) {
        assertThat(network.address(0).httpPort()).isGreaterThan(free);
      }
    }
  }
}
