package io.raftwood.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FamilyTest {
  /** Logs and stored results have these numbers. */
  @Test
  void idsAreDistinctAndStay() {
    assertThat(Stream.of(Family.values()).map(Family::id)).doesNotHaveDuplicates();
    assertThat(Stream.of(Family.values()).map(family -> family + "=" + family.id()))
        .contains(
            ("KERNEL=0 KV=1 CACHE=2 CLUSTER=3 TREE=4 RESTORE=5 REDIS=6 SUBSCRIPTION=8 SWEEP=9"
                    + " SPLIT_GUARD=10 FLUSH=11 DATABASE_LIMIT=13 EVICTION=14 BACKUP_STATUS=19"
                    + " MEASUREMENT=15 KEY_LIMIT=20 DATABASE_KV=21 DATABASE_TREE=22 IF_CACHED=252"
                    + " STAMP=253 TRANSACTION=254 BUNDLE=255")
                .split(" ", 0));
  }
}
