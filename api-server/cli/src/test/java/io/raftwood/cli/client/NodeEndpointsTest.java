package io.raftwood.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.raftwood.cli.command.CommandFailedException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeEndpointsTest {
  private static final Map<String, String> ON_ONE_HOST = Map.of("n1", "db:8082", "n2", "db:8083");

  @Test
  void aNodeOnLoopbackIsAskedOverTlsIfItIsAmongTheEndpoints() {
    String url = "https://localhost:8444";
    Map<String, String> nodes = Map.of("n1", "127.0.0.1:8082", "n2", "127.0.0.1:8083");

    assertThat(NodeEndpoints.of(List.of(url), nodes, asked -> Map.of("n2", url)))
        .isEqualTo(Map.of("n1", "127.0.0.1:8082", "n2", url));
  }

  @Test
  void theLoopbackOfAnotherHostIsNotTakenForThisOne() {
    List<String> given = List.of("https://db:1");
    Map<String, String> nodes = Map.of("n1", "127.0.0.1:8082");
    assertThat(NodeEndpoints.of(given, nodes, asked -> Map.of("n1", "https://db:1")))
        .isEqualTo(Map.of("n1", "https://db:1"));
    assertThatExceptionOfType(CommandFailedException.class)
        .isThrownBy(() -> NodeEndpoints.of(given, nodes, asked -> Map.of()))
        .withMessageContaining("name the https:// endpoint of each");
  }

  @Test
  void nodesOnHostsOfTheirOwnNeedNoQuestion() {
    Map<String, String> nodes = Map.of("n1", "a:8082", "n2", "b:8082");

    assertThat(NodeEndpoints.of(List.of("https://a:1"), nodes, asked -> Map.of("n2", "wrong")))
        .isEqualTo(Map.of("n1", "https://a:1", "n2", "https://b:1"));
  }

  @Test
  void aSilentNodeIsAtTheEndpointThatIsLeftOnItsHost() {
    List<String> given = List.of("https://db:1", "https://db:2");

    assertThat(NodeEndpoints.of(given, ON_ONE_HOST, asked -> Map.of("n2", "https://db:1")))
        .isEqualTo(Map.of("n1", "https://db:2", "n2", "https://db:1"));
  }

  @Test
  void oneNodeIsNotTakenForTwo() {
    String url = "https://db:1";

    assertThatExceptionOfType(CommandFailedException.class)
        .isThrownBy(() -> NodeEndpoints.of(List.of(url), ON_ONE_HOST, asked -> Map.of("n1", url)))
        .withMessageContaining("name the https:// endpoint of each");
  }
}
