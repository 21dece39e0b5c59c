package io.raftwood.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRule;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Of two groups, the first has the slots of {@code a} and {@code {za}bz}, the second that of {@code
 * za}.
 */
class WatchedGroupsTest {
  @ParameterizedTest
  @CsvSource({
    "false, KEY, , {za}bz, data-0",
    "true, KEY, , {za}bz, data-1",
    "false, HASH_FIELD, , a, data-0",
    "true, HASH_FIELD, , a, data-0 data-1",
    "true, HASH_FIELD, za, {za}bz, data-0",
    "true, SET_MEMBER, {za}bz, a, data-1",
    "true, SORTED_SET_MEMBER, {za}bz, a, data-1",
    "true, TREE, {za}bz, za, data-0"
  })
  void groupsAreSelectedByTheSlotRule(
      boolean hashTags, ChangeKind kind, String table, String name, String groups) {
    SlotRule rule = SlotRule.WHOLE_NAME.withHashTags(hashTags);
    InMemoryShards shards = new InMemoryShards(rule);
    shards.split(Slot.of(Bytes.utf8("za")));
    ChangeFilter filter =
        ChangeFilter.exact(
            Set.of(kind), Optional.ofNullable(table).map(Bytes::utf8), Bytes.utf8(name));
    assertThat(new WatchedGroups(shards.map()).of(filter)).containsExactly(groups.split(" "));
  }

  @Test
  void anotherDatabaseFollowsItsPinAndTheTagsOfTrees() {
    int slot = Slot.of(Bytes.utf8("za"));
    InMemoryShards shards = new InMemoryShards(SlotRule.WHOLE_NAME.withPin(3, slot));
    shards.split(slot);
    WatchedGroups groups = new WatchedGroups(shards.map());
    ChangeFilter keys = ChangeFilter.of(Set.of(ChangeKind.KEY));
    ChangeFilter tree =
        ChangeFilter.prefix(
            Set.of(ChangeKind.TREE), Optional.of(Bytes.utf8("{za}bz")), Bytes.EMPTY);

    assertThat(groups.of(keys.in(3))).containsExactly("data-1");
    assertThat(groups.of(keys.in(4))).containsExactly("data-0", "data-1");
    assertThat(groups.of(tree.in(4))).containsExactly("data-1");
  }
}
