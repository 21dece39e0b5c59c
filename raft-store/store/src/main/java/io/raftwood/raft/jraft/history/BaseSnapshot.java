package io.raftwood.raft.jraft.history;

import io.raftwood.raft.RecoveryWindow;
import io.raftwood.raft.apply.Position;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A kept snapshot, from which a replay can start. The name of its directory has all fields.
 *
 * @param millis its replicated time
 * @param generation of the tablet that it was taken from
 * @param leadMillis how far {@code millis} was ahead of this node's wall clock; 0 or more
 */
record BaseSnapshot(long index, long millis, long generation, long leadMillis) {
  private static final Pattern NAME = Pattern.compile("base" + "-([0-9]{1,18})".repeat(4));

  static BaseSnapshot of(Position position, long generation) {
    long lead = Math.max(0, position.clockMillis() - System.currentTimeMillis());
    return new BaseSnapshot(position.index(), position.clockMillis(), generation, lead);
  }

  static Optional<BaseSnapshot> parse(String text) {
    Matcher name = NAME.matcher(text);
    return name.matches()
        ? Optional.of(
            new BaseSnapshot(
                Long.parseLong(name.group(1)),
                Long.parseLong(name.group(2)),
                Long.parseLong(name.group(3)),
                Long.parseLong(name.group(4))))
        : Optional.empty();
  }

  String name() {
    return "base-" + index + "-" + millis + "-" + generation + "-" + leadMillis;
  }

  RecoveryWindow until(long toIndex, long toMillis, boolean open) {
    return new RecoveryWindow(index, millis, toIndex, toMillis, open);
  }
}
