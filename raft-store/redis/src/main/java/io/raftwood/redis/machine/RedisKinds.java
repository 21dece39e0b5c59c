package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.codec.AllowanceCodec;
import io.raftwood.redis.codec.DatabaseCodec;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.machine.command.CommandSpec;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The kind of a Redis payload: its database, its command, and the script that it runs. */
final class RedisKinds {
  /** Blocked clients that are woken together send these without waiting for each other's reply. */
  private static final List<String> TAKES =
      List.of(InternalCommand.TAKE.name(), InternalCommand.TAKE_AND_SETTLE.name());

  private RedisKinds() {}

  static int of(Bytes marked) {
    Bytes payload = AllowanceCodec.unmarked(marked);
    if (!InvocationCodec.isInvocation(payload)) {
      return DatabaseCodec.databaseAndTag(payload);
    }
    Invocation head = InvocationCodec.decodeName(payload);
    List<Bytes> words = head.arguments();
    Optional<CommandSpec> spec = CommandTable.findSent(words, FeatureLevel.NEWEST);
    if (spec.isPresent() && TAKES.contains(spec.get().form().name())) {
      return Command.ORDERED_KIND;
    }
    boolean script = words.size() > 1 && spec.isPresent() && spec.get().has(CommandFlag.SCRIPT);
    return Objects.hash(
        script ? words.get(1) : spec.map(found -> found.form().name()), head.database());
  }
}
