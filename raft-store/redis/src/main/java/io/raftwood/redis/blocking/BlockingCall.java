package io.raftwood.redis.blocking;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.Awaited;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.BlockingPop;
import io.raftwood.redis.syntax.StreamRead;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A client's command that may have to wait.
 *
 * @param timeoutMillis 0 = never
 * @param awaited without repetitions
 * @param takesOne whether it takes no more than one element or entry
 */
public record BlockingCall(
    GenericCommand command,
    Effect effect,
    long timeoutMillis,
    List<Awaited> awaited,
    boolean takesOne) {
  /** Most {@linkplain Awaited#bytes memory} for the wait of one call. */
  static final long BYTES_MAX = 8 << 20;

  /** A leader handles large messages on several threads, so they can overtake each other. */
  private static final int ORDERED_BYTES_MAX = 2 << 10;

  /** The effect of a call on the data that it finds. */
  public enum Effect {
    /** The data stays in place. */
    READS,
    /** The data is removed, and put back unless the client gets it. */
    POPS,
    /** The data moves to another list or becomes pending, even if the reply is lost. */
    MOVES
  }

  /** {@code command} as a blocking call, if it is one. Its arguments were checked. */
  public static Optional<BlockingCall> of(RedisCommand command) {
    if (!(command instanceof GenericCommand generic && generic.has(CommandFlag.BLOCKING))) {
      return Optional.empty();
    }
    if (!StreamRead.isOne(generic.invocation().arguments())) {
      return Optional.of(ofPop(generic));
    }
    StreamRead read = StreamRead.parse(generic.invocation().arguments());
    return read.blockMillis().isPresent()
        ? Optional.of(ofRead(generic, read, read.blockMillis().getAsLong()))
        : Optional.empty();
  }

  private static BlockingCall ofRead(GenericCommand command, StreamRead read, long timeoutMillis) {
    boolean inGroup = read.reader().isPresent();
    return new BlockingCall(
        command,
        inGroup ? Effect.MOVES : Effect.READS,
        timeoutMillis,
        IntStream.range(0, read.keys().size())
            .mapToObj(i ->
                new Awaited(
                    command.invocation().database(),
                    read.keys().get(i),
                    inGroup ? Awaited.Kind.GROUP_ENTRY : Awaited.Kind.ENTRY,
                    read.reader().map(StreamRead.Reader::group).orElse(read.awaitedAfter(i))))
            // Sorted, repetitions are found without hashing a long group name once for each key.
            .sorted()
            .distinct()
            .toList(),
        inGroup && read.count() == 1 && read.keys().size() == 1);
  }

  /** This {@code XREAD} with each {@code $} fixed, by the reply to its {@link #probe}. */
  BlockingCall after(RedisReply lastIds) {
    Invocation old = command.invocation();
    List<Bytes> fixed = StreamRead.parse(old.arguments()).withLastIds(lastIds);
    Invocation next = old.withArguments(fixed);
    return ofRead(
        new GenericCommand(next, command.keys(), command.flags()),
        StreamRead.parse(fixed),
        timeoutMillis);
  }

  /** Whether the command can serve as its own {@link #probe}: a read without a {@code $} ID. */
  boolean isOwnProbe() {
    return effect == Effect.READS
        && !StreamRead.parse(command.invocation().arguments()).hasLatest();
  }

  private static BlockingCall ofPop(GenericCommand command) {
    BlockingPop pop = BlockingPop.parse(command.invocation().arguments());
    Awaited.Kind kind =
        pop.end().type() == ObjectType.LIST ? Awaited.Kind.ELEMENT : Awaited.Kind.MEMBER;
    return new BlockingCall(
        command,
        pop.target().isEmpty() ? Effect.POPS : Effect.MOVES,
        pop.timeoutMillis(),
        pop.sources().stream()
            .distinct()
            .map(key -> new Awaited(command.invocation().database(), key, kind, Bytes.EMPTY))
            .toList(),
        pop.count().orElse(1) == 1);
  }

  /** Whether its wait can be {@linkplain WaitMessage.Entry ordered}. */
  boolean isOrdered() {
    int bytes = 0;
    for (Bytes argument : command.invocation().arguments()) {
      bytes += 1 + argument.length();
    }
    return takesOne && bytes <= ORDERED_BYTES_MAX;
  }

  /** The read that tells whether the call has to wait. */
  GenericCommand probe() {
    return internal(InternalCommand.PROBE, command.invocation().arguments(), Set.of());
  }

  /** The write that executes the call and leaves a receipt. */
  GenericCommand take(
      ReceiptOwner owner, long serial, boolean woken, Optional<NodeReceipts.Settlement> carried) {
    InternalCommand.Take take =
        new InternalCommand.Take(owner, serial, woken, command.invocation().arguments());
    return carried
        .map(due -> new InternalCommand.TakeAndSettle(take, due.slotEpoch(), due.command()))
        .map(both -> internal(InternalCommand.TAKE_AND_SETTLE, both, command.flags()))
        .orElseGet(() -> internal(InternalCommand.TAKE, take, command.flags()));
  }

  private <T> GenericCommand internal(InternalCommand<T> kind, T fields, Set<CommandFlag> flags) {
    return new GenericCommand(
        kind.with(fields, command.invocation().database()), command.keys(), flags);
  }
}
