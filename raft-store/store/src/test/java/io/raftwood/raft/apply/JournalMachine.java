package io.raftwood.raft.apply;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A machine that keeps each command under its revision and answers with revision and clock; the
 * command {@code FF} followed by a u32 answers with that many bytes.
 */
final class JournalMachine implements Machine {
  static final int FAMILY = 9;

  /** Every command applied by this object, in order. */
  final List<Bytes> applied = new ArrayList<>();

  boolean settled = true;

  @Override
  public boolean isSettled(StorageView view) {
    return settled;
  }

  @Override
  public int family() {
    return FAMILY;
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    applied.add(command);
    context.batch().put(row(context.revision()), command);
    if (command.length() == 5 && command.at(0) == 0xff) {
      return Bytes.wrap(new byte[command.at(2) << 16 | command.at(3) << 8 | command.at(4)]);
    }
    return reply(context.revision(), context.clockMillis());
  }

  @Override
  public Optional<Bytes> replaces(Bytes command, int level) {
    return Optional.of(command);
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    return reply(query.at(0), context.clock().appliedMillis())
        .concat(context.view().get(row(query.at(0))).orElse(Bytes.EMPTY));
  }

  static Bytes reply(long revision, long clockMillis) {
    return new ByteWriter(16).u64(revision).u64(clockMillis).toBytes();
  }

  static Bytes row(long revision) {
    return new ByteWriter(9).u8(7).u64(revision).toBytes();
  }
}
