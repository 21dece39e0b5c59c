package io.raftwood.raft.entry;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.PeerId;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.List;

/**
 * The commands of family 0, which the kernel itself executes. Format 1, tag 1 = barrier, tag 2 =
 * raise, tag 3 = raise level, tag 4 = step time, tag 5 = prepare split, tag 6 = split, tag 7 =
 * adopt rule; tags are never reused.
 */
public sealed interface KernelCommand {

  /** The payload format that is written, and the only one that is read. */
  int FORMAT = 1;

  <R> R dispatch(Handler<R> handler);

  /** The command as it travels: alone in its entry. */
  Command toCommand();

  /**
   * Marks one point of the log, the same on every replica, without changing any record, so that
   * replicas can compare their content at it.
   *
   * @param id chosen by whoever asks for the comparison
   */
  record Barrier(long id) implements KernelCommand {
    /**
     * Has every replica compare itself with the others. It is in the log, so that it also reaches
     * one that applies the entries before it later, or with another build.
     */
    public static final Barrier AUDIT = new Barrier(0x6175_6469_7400_0000L);

    private static final int TAG = 1;

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.barrier(this);
    }

    @Override
    public Command toCommand() {
      return Command.of(
          Family.KERNEL.id(), new ByteWriter(10).u8(FORMAT).u8(TAG).u64(id).toBytes());
    }
  }

  /**
   * Moves the group's revision and its replicated time forward, to where another cluster's group
   * was, so that what is restored from there lies in the past here too. Never moves either back.
   *
   * @param revision the revision to be at least at, 0 or more
   * @param clockMillis the replicated time to be at least at, 0..{@link
   *     EntryCodec#STAMP_MILLIS_MAX}
   */
  record Raise(long revision, long clockMillis) implements KernelCommand {
    /**
     * Changes nothing but by its entry's stamp. Every feature level knows it, and a full disk takes
     * it.
     */
    public static final Command NOTHING = new Raise(0, 0).toCommand();

    private static final int TAG = 2;

    /** Checks the bounds: beyond them the command would stop every node. */
    public Raise {
      if (revision < 0 || clockMillis < 0 || clockMillis > EntryCodec.STAMP_MILLIS_MAX) {
        throw new IllegalArgumentException("revision " + revision + ", clock " + clockMillis);
      }
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.raise(this);
    }

    @Override
    public Command toCommand() {
      ByteWriter writer = new ByteWriter(18).u8(FORMAT).u8(TAG).u64(revision).u64(clockMillis);
      return Command.of(Family.KERNEL.id(), writer.toBytes());
    }
  }

  /**
   * Raises the group's {@link FeatureLevel}; never lowers it. Proposed only when every node that
   * has the group, or may get it, is known to read that level.
   */
  record RaiseLevel(int level) implements KernelCommand {
    private static final int TAG = 3;

    public RaiseLevel {
      if (level < FeatureLevel.FIRST) {
        throw new IllegalArgumentException("level " + level);
      }
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.raiseLevel(this);
    }

    @Override
    public Command toCommand() {
      return Command.of(
          Family.KERNEL.id(), new ByteWriter(4).u8(FORMAT).u8(TAG).u16(level).toBytes());
    }
  }

  /**
   * Moves replicated time forward over an outage, and stores how far it then lags. Idempotency
   * results keep the time that they had left.
   *
   * @param toMillis the replicated time to be at least at; 0 only stores the lag
   * @param lagMillis how far replicated time is behind the voters' wall clocks at most
   */
  record StepTime(long toMillis, long lagMillis) implements KernelCommand {
    private static final int TAG = 4;

    public StepTime {
      if (toMillis < 0 || toMillis > EntryCodec.STAMP_MILLIS_MAX || lagMillis < 0) {
        throw new IllegalArgumentException("time " + toMillis + ", lag " + lagMillis);
      }
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.stepTime(this);
    }

    @Override
    public Command toCommand() {
      ByteWriter writer = new ByteWriter(18).u8(FORMAT).u8(TAG).u64(toMillis).u64(lagMillis);
      return Command.of(Family.KERNEL.id(), writer.toBytes());
    }
  }

  /**
   * Has the machines prepare for a cut, or give that up. Does nothing in a group of another slot
   * epoch, or in one that still has foreign rows.
   *
   * @param slots the group's, by the cluster map
   * @param epoch the group's slot epoch, by the cluster map
   * @param cut the first slot of the new group, or {@link Ownership#NO_CUT}
   */
  record PrepareSplit(SlotRange slots, SlotRule rule, int epoch, int cut) implements KernelCommand {
    private static final int TAG = 5;
    private static final Layout<PrepareSplit> LAYOUT =
        f ->
            new PrepareSplit(
                f.field(PrepareSplit::slots, SlotRange.LAYOUT),
                f.field(PrepareSplit::rule, SlotRule.LAYOUT),
                f.count(PrepareSplit::epoch, 0, Integer.MAX_VALUE),
                f.u16(PrepareSplit::cut));

    public PrepareSplit {
      if (cut != Ownership.NO_CUT && !slots.canBeCutAt(cut)) {
        throw new IllegalArgumentException("a cut of " + slots + " at " + cut);
      }
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.prepareSplit(this);
    }

    @Override
    public Command toCommand() {
      return Command.of(Family.KERNEL.id(), Bytes.of(FORMAT, TAG).concat(LAYOUT.encode(this)));
    }
  }

  /**
   * Clones the group: the clone serves the slots from {@code cut} on, and the group keeps the
   * others. Does nothing unless the group is prepared for that cut under {@code rule}.
   *
   * @param child the name of the clone
   * @param epoch the slot epoch of both
   * @param founders the clone's first voters
   */
  record Split(String child, int cut, SlotRule rule, int epoch, List<PeerId> founders)
      implements KernelCommand {
    private static final int TAG = 6;
    public static final Layout<Split> LAYOUT =
        f ->
            new Split(
                f.text(Split::child),
                f.count(Split::cut, 1, Slot.COUNT - 1),
                f.field(Split::rule, SlotRule.LAYOUT),
                f.count(Split::epoch, 1, Integer.MAX_VALUE),
                f.list(Split::founders, PeerId.LAYOUT));

    /** Validates {@code child}, which becomes a directory name. */
    public Split {
      founders = List.copyOf(founders);
      if (!child.matches("[a-z0-9-]{1,64}") || founders.isEmpty()) {
        throw new IllegalArgumentException("a group '" + child + "' on " + founders);
      }
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.split(this);
    }

    @Override
    public Command toCommand() {
      return Command.of(Family.KERNEL.id(), Bytes.of(FORMAT, TAG).concat(LAYOUT.encode(this)));
    }
  }

  /**
   * Follows a step of a change of the slot rule. Does nothing in a group that has reached {@code
   * epoch}. All fields are those of the cluster map.
   *
   * @param next see {@link Ownership#next}
   */
  record AdoptRule(SlotRange slots, SlotRule rule, int epoch, SlotRule next)
      implements KernelCommand {
    private static final int TAG = 7;
    private static final Layout<AdoptRule> LAYOUT =
        f -> {
          SlotRange slots = f.field(AdoptRule::slots, SlotRange.LAYOUT);
          SlotRule rule = f.field(AdoptRule::rule, SlotRule.LAYOUT);
          return new AdoptRule(
              slots,
              rule,
              f.count(AdoptRule::epoch, 1, Integer.MAX_VALUE),
              f.field(AdoptRule::next, rule.nextLayout()));
        };

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.adoptRule(this);
    }

    @Override
    public Command toCommand() {
      return Command.of(Family.KERNEL.id(), Bytes.of(FORMAT, TAG).concat(LAYOUT.encode(this)));
    }
  }

  /** One method for each command. */
  interface Handler<R> {
    R barrier(Barrier command);

    R raise(Raise command);

    R raiseLevel(RaiseLevel command);

    R stepTime(StepTime command);

    R prepareSplit(PrepareSplit command);

    R split(Split command);

    R adoptRule(AdoptRule command);
  }

  /**
   * Reads a payload of family 0.
   *
   * @throws CorruptEntryException when it is not a known command
   */
  static KernelCommand decode(Bytes payload) {
    try {
      ByteReader reader = new ByteReader(payload);
      int format = reader.u8();
      int tag = reader.u8();
      if (format != FORMAT || tag < Barrier.TAG || tag > AdoptRule.TAG) {
        throw new CorruptEntryException(
            "kernel command of format " + format + ", tag " + tag + " is unknown");
      }
      KernelCommand command =
          switch (tag) {
            case Barrier.TAG -> new Barrier(reader.u64());
            case Raise.TAG -> new Raise(reader.u64(), reader.u64());
            case RaiseLevel.TAG -> new RaiseLevel(reader.u16());
            case PrepareSplit.TAG -> PrepareSplit.LAYOUT.decode(reader.rest());
            case AdoptRule.TAG -> AdoptRule.LAYOUT.decode(reader.rest());
            case Split.TAG -> Split.LAYOUT.decode(reader.rest());
            default -> new StepTime(reader.u64(), reader.u64());
          };
      reader.expectEnd();
      return command;
    } catch (IllegalArgumentException e) {
      throw new CorruptEntryException("kernel command: " + e.getMessage(), e);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("kernel command: " + e.getMessage(), e);
    }
  }
}
