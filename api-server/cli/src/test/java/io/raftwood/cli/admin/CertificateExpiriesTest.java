package io.raftwood.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cli.client.ClusterStatus;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CertificateExpiriesTest {
  @Test
  void oneStatusTellsOfEveryNodeEvenOfOneThatIsDown() {
    String status =
        """
        {"cluster":{"nodes":[
          {"name":"n1","certificateExpires":"2028-01-31T10:00:00Z"},
          {"name":"n2","certificateExpires":"2029-02-28T10:00:00Z","state":"down"}]}}
        """;
    assertThat(CertificateExpiries.of(ClusterStatus.parse(status), new AdminOptions()))
        .isEqualTo(Map.of("n1", "2028-01-31", "n2", "2029-02-28"));
  }
}
