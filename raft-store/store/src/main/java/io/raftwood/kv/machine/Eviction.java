package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.FollowCheckpoints;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import java.util.List;

/**
 * The command that evicts the keys which a leader has chosen.
 *
 * @param evenIfShared whether database 0 evicts also in a group with the shared mark
 */
public record Eviction(int database, boolean evenIfShared, List<Victim> victims) {
  public static final int VICTIMS_MAX = 2000;

  /** How many keys were evicted. */
  public static final Layout<Long> RESULT = Layout.inFormat(1, f -> f.counter(count -> count));

  private static final Layout<Victim> VICTIM =
      f ->
          new Victim(
              f.sized(Victim::name, 1, KvLimits.KEY_BYTES_MAX), f.varint(Victim::modRevision));

  static final Layout<Eviction> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new Eviction(
                  f.count(Eviction::database, 0, KvLimits.DATABASES - 1),
                  f.flag(Eviction::evenIfShared),
                  f.list(Eviction::victims, VICTIM, VICTIMS_MAX)));

  /** A key as it was when it was chosen. With another revision it stays. */
  public record Victim(Bytes name, long modRevision) {}

  public Eviction {
    victims = List.copyOf(victims);
  }

  /** Whether the key is a checkpoint of {@code import --follow}, which is never evicted. */
  public static boolean spares(int database, Bytes name) {
    return database == 0 && name.startsWith(FollowCheckpoints.PREFIX);
  }

  public Command toCommand() {
    return Command.of(Family.EVICTION.id(), LAYOUT.encode(this));
  }
}
