package io.raftwood.redis.blocking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.redis.Awaited;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.ReceiptOwner;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What nodes send for their blocked clients, byte by byte. */
class BlockingFormatsTest {
  private static final GoldenFile GOLDEN = GoldenFile.read("blocking-1.hex");
  private static final ReceiptOwner OWNER = new ReceiptOwner("n2", 7);
  private static final List<Bytes> CALL = Stream.of("brpop", "q", "0").map(Bytes::utf8).toList();
  private static final Awaited AWAITED =
      new Awaited(15, Bytes.utf8("s"), Awaited.Kind.GROUP_ENTRY, Bytes.utf8("g"));

  private static <T> void check(String name, Layout<T> layout, T value) {
    Bytes bytes = GOLDEN.get(name);
    assertThat(layout.encode(value)).as(name).isEqualTo(bytes);
    assertThat(layout.decode(bytes)).as(name).isEqualTo(value);
    assertThatThrownBy(() -> layout.decode(bytes.slice(0, bytes.length() - 1)))
        .isInstanceOf(MalformedBytesException.class);
  }

  private static <T> void check(InternalCommand<T> command, T fields) {
    check(command.name(), command.layout(), fields);
  }

  @Test
  void commandsAreFixed() {
    check(InternalCommand.PROBE, CALL);
    check(InternalCommand.COUNT, AWAITED);
    check(InternalCommand.TAKE, new InternalCommand.Take(OWNER, 3, true, CALL));
    check(
        InternalCommand.SETTLE,
        new InternalCommand.Settle(OWNER, 2, List.of(new InternalCommand.Outcome(3, 9))));
    check(
        InternalCommand.TAKE_AND_SETTLE,
        new InternalCommand.TakeAndSettle(
            new InternalCommand.Take(OWNER, 3, true, CALL),
            4,
            new InternalCommand.Settle(OWNER, 2, List.of())));
    check(InternalCommand.RECLAIM, new InternalCommand.Reclaim(OWNER, true, false));
    check(InternalCommand.FLUSH, 15);
    check(InternalCommand.OWNERS, Bytes.EMPTY);
  }

  @Test
  void messagesOfFormat1AreRead() {
    List<WaitMessage.Entry> waiting =
        List.of(new WaitMessage.Entry(4, 100, List.of(AWAITED), false));
    assertThat(Stream.of("update", "wake", "which start"))
        .map(name -> WaitMessage.LAYOUT.decode(GOLDEN.get(name + " in format 1")))
        .containsExactly(
            new WaitMessage.Update(OWNER, "d", 5, true, waiting, List.of(3L)),
            new WaitMessage.Wake(7, "d", List.of(4L)),
            new WaitMessage.WhichStart());
  }

  @Test
  void messagesAreFixed() {
    List<WaitMessage.Entry> ordered =
        List.of(new WaitMessage.Entry(4, 100, List.of(AWAITED), true));
    check(
        "ordered update",
        WaitMessage.LAYOUT,
        new WaitMessage.Update(OWNER, "d", 5, true, ordered, List.of(3L)));
    check("verdict", WaitMessage.Verdict.LAYOUT, new WaitMessage.Verdict(true, List.of(4L)));
    check("wake", WaitMessage.LAYOUT, new WaitMessage.Wake(7, "d", List.of(4L)));
    check("receiver", WaitMessage.RECEIVER, OWNER);
    check("which start", WaitMessage.LAYOUT, new WaitMessage.WhichStart());
  }
}
