package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.CommandFlag;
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
  private RedisKinds() {}

  static int of(Bytes marked) {
    Bytes payload = AllowanceCodec.unmarked(marked);
    if (!InvocationCodec.isInvocation(payload)) {
      return DatabaseCodec.databaseAndTag(payload);
    }
    Invocation head = InvocationCodec.decodeName(payload);
    List<Bytes> words = head.arguments();
    Optional<CommandSpec> spec = CommandTable.findSent(words, FeatureLevel.NEWEST);
    boolean script = words.size() > 1 && spec.isPresent() && spec.get().has(CommandFlag.SCRIPT);
    return Objects.hash(
        script ? words.get(1) : spec.map(found -> found.form().name()), head.database());
  }
}
