package io.raftwood.cluster.command;

import io.raftwood.bytes.Layout;
import io.raftwood.bytes.Variants;
import io.raftwood.raft.PeerId;
import java.util.List;

/** A transition of the split of {@link #parent} at {@link #cut} from one stage to the next. */
public sealed interface SplitStep {
  Layout<SplitStep> LAYOUT =
      Variants.of(SplitStep.class)
          .add(1, Begin.class, f -> new Begin(f.text(Begin::parent), f.u16(Begin::cut)))
          .add(2, Cancel.class, f -> new Cancel(f.text(Cancel::parent), f.u16(Cancel::cut)))
          .add(
              3,
              Clone.class,
              f ->
                  new Clone(
                      f.text(Clone::parent),
                      f.u16(Clone::cut),
                      f.list(Clone::founders, PeerId.LAYOUT)))
          .add(
              4,
              Finish.class,
              f ->
                  new Finish(
                      f.text(Finish::parent), f.u16(Finish::cut), f.counter(Finish::revision)))
          .exhaustive();

  String parent();

  /** The first slot of the new group. */
  int cut();

  /** Requests the split; the nodes do the rest. Refused while another is in progress. */
  record Begin(String parent, int cut) implements SplitStep {}

  /** Cancels the split. Refused once the parent may have been cloned. */
  record Cancel(String parent, int cut) implements SplitStep {}

  /** The parent is prepared. Refused unless {@code founders} are the voters that the map wants. */
  record Clone(String parent, int cut, List<PeerId> founders) implements SplitStep {
    public Clone {
      founders = List.copyOf(founders);
    }
  }

  /** The new group, which began behind {@code revision}, has a leader. */
  record Finish(String parent, int cut, long revision) implements SplitStep {}
}
