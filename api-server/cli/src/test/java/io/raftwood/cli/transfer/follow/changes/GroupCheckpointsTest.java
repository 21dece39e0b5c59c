package io.raftwood.cli.transfer.follow.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class GroupCheckpointsTest {
  private static final SlotRule NOTED = SlotRule.HASH_TAGS.withPin(3, 100);

  @Test
  void onlyAPinThatStaysInItsGroupLetsFollowingGoOn() {
    assertThat(List.of(NOTED, NOTED.withPin(3, 511))).allMatch(this::goesOn);
    assertThat(
            List.of(
                NOTED.withPin(3, 512),
                NOTED.withPin(4, 0),
                NOTED.withoutPin(3),
                NOTED.withHashTags(false)))
        .noneMatch(this::goesOn);
  }

  private boolean goesOn(SlotRule now) {
    return GroupCheckpoints.placesAlike(
        now, SlotRule.LAYOUT.encode(NOTED).toHex(), new TreeSet<>(List.of(0, 512)));
  }
}
