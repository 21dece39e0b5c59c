package io.raftwood.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.raft.Slot;
import io.raftwood.raft.SlotRule;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Of two groups, the first has the slots of {@code a} and {@code {za}bz}, the second that of {@code
 * za}.
 */
class WatchedGroupsTest {
  @ParameterizedTest
  @CsvSource({
    "WHOLE_NAME, KEY, , {za}bz, data-0",
    "HASH_TAGS, KEY, , {za}bz, data-1",
    "WHOLE_NAME, HASH_FIELD, , a, data-0",
    "HASH_TAGS, HASH_FIELD, , a, data-0 data-1",
    "HASH_TAGS, HASH_FIELD, za, {za}bz, data-0",
    "HASH_TAGS, SET_MEMBER, {za}bz, a, data-1",
    "HASH_TAGS, SORTED_SET_MEMBER, {za}bz, a, data-1",
    "HASH_TAGS, TREE, {za}bz, za, data-0"
  })
  void groupsAreSelectedByTheSlotRule(
      SlotRule rule, ChangeKind kind, String table, String name, String groups) {
    InMemoryShards shards = new InMemoryShards(rule);
    shards.split(Slot.of(Bytes.utf8("za")));
    ChangeFilter filter =
        ChangeFilter.exact(
            Set.of(kind), Optional.ofNullable(table).map(Bytes::utf8), Bytes.utf8(name));
    assertThat(new WatchedGroups(shards.map()).of(filter)).containsExactly(groups.split(" "));
  }
}
