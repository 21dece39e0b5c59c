package io.raftwood.bench.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.torture.check.GroupCheck.Kind;
import io.raftwood.bench.torture.check.GroupCheck.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls on a stream of the entries a and b, one after another; ? marks an unknown outcome. */
class GroupCheckTest {
  @ParameterizedTest
  @CsvSource({
    "READ:a ACK:a READ:b, b, PASSED, 2 entries",
    "READ:b CLAIM:a ACK:a, b, PASSED, 1 claims",
    "READ:a ACK:a? CLAIM:a READ:b ACK:b?, a, PASSED, 2 entries",
    "CLAIM:a, a b, UNKNOWN, no entry was read",
    "READ:a READ:a, a b, FAILED, a was new twice",
    "READ:b READ:a, a b, FAILED, b was read before an earlier entry",
    "READ:a READ:b, b, FAILED, a is lost",
    "READ:a, a, FAILED, b is lost",
    "READ:a ACK:a, a b, FAILED, a was pending after",
    "READ:a ACK:a CLAIM:a, b, FAILED, a was pending after",
    "READ:c, a b, FAILED, not in the stream"
  })
  void anEntryIsNewOnceAndPendingUntilItIsAcknowledged(
      String calls, String pending, CheckResult.Status status, String detail) {
    List<Use> uses = new ArrayList<>();
    for (String call : calls.split(" ")) {
      String[] parts = call.replace("?", "").split(":");
      long start = 2L * uses.size();
      long end = call.endsWith("?") ? Long.MAX_VALUE : start + 1;
      uses.add(new Use(Kind.valueOf(parts[0]), parts[1], start, end));
    }
    CheckResult result =
        GroupCheck.check("test", List.of("a", "b"), Set.of(pending.split(" ")), uses);
    assertThat(result.status()).isEqualTo(status);
    assertThat(result.detail()).contains(detail);
  }
}
