package io.raftwood.backup;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.apply.Position;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.Optional;

/**
 * A snapshot of a group that a node keeps open for a backup.
 *
 * @param id by which it is asked for, 32 hexadecimal digits
 * @param group whose state it shows
 * @param position exactly up to where
 * @param slots whose items it shows
 * @param rule what places a name in a slot
 * @param restore the id of a restore that has begun in the group and not ended
 * @param redisAlone whether only Redis' clients have written keys of database 0
 * @param libraries whether it is of the first group, and has libraries of functions
 */
public record BackupView(
    String id,
    String group,
    Position position,
    SlotRange slots,
    SlotRule rule,
    Optional<Bytes> restore,
    boolean redisAlone,
    boolean libraries) {}
