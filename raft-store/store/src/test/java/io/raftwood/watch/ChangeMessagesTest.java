package io.raftwood.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.EncodedChanges;
import io.raftwood.fixtures.TotalDecoder;
import io.raftwood.raft.Query;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ChangeMessagesTest {
  private static final ChangePosition PLACE = new ChangePosition(1L << 40, 7);

  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void questionsAreReadAsTheyWereWritten() {
    ChangeFilter wanted =
        ChangeFilter.exact(
            EnumSet.of(ChangeKind.KEY, ChangeKind.CACHE),
            Optional.of(Bytes.utf8("t")),
            Bytes.utf8("name"));
    List<ChangeRequest> questions =
        List.of(
            new ChangeRequest.Read("data-0", PLACE, ChangeFilter.ALL, 1000),
            new ChangeRequest.Read("data-0", ChangePosition.FIRST, wanted, 0),
            new ChangeRequest.Read("data-0", PLACE, wanted.in(15), 0),
            new ChangeRequest.Read("data-0", PLACE, ChangeFilter.EVENTS, 1000),
            new ChangeRequest.Await("data-0", PLACE),
            new ChangeRequest.End("cache-0-e12"),
            new ChangeRequest.Ask("data-0", new Query(4, Bytes.utf8("query"))));
    TotalDecoder decoder = new TotalDecoder(ChangeRequest::decode, MalformedBytesException.class);
    for (ChangeRequest question : questions) {
      assertThat(ChangeRequest.decode(question.encode())).isEqualTo(question);
      decoder.survivesDamage(question.encode(), random, 1000);
    }
    decoder.refusesOtherLengths(new ChangeRequest.End("data-0").encode());
    decoder.refuses(Bytes.of(2, 2, 1, 'g'));
  }

  @Test
  void filtersOfDatabaseZeroKeepTheBytesOfLevelNine() {
    Bytes all = new ChangeRequest.Read("g", PLACE, ChangeFilter.ALL, 0).encode();
    ChangeFilter key =
        ChangeFilter.exact(EnumSet.of(ChangeKind.KEY), Optional.empty(), Bytes.of(7));
    Bytes one = new ChangeRequest.Read("g", PLACE, key, 0).encode();

    assertThat(all.slice(all.length() - 4)).isEqualTo(Bytes.of(63, 0, 0, 0));
    assertThat(one.slice(one.length() - 5)).isEqualTo(Bytes.of(1, 0, 0, 1, 7));
  }

  @Test
  void answersAreReadAsTheyWereWritten() {
    List<ChangeReply> replies =
        List.of(
            new ChangeReply.Page(PLACE, true, EncodedChanges.NONE),
            new ChangeReply.TooOld(PLACE),
            new ChangeReply.NotHere(),
            new ChangeReply.Served(PLACE, 3, Bytes.utf8("result")),
            new ChangeReply.Served(PLACE, 0, Bytes.utf8("result")));
    TotalDecoder decoder = new TotalDecoder(ChangeReply::decode, MalformedBytesException.class);
    for (ChangeReply reply : replies) {
      assertThat(ChangeReply.decode(reply.encode())).isEqualTo(reply);
      decoder.survivesDamage(reply.encode(), random, 1000);
    }
    decoder.refusesOtherLengths(new ChangeReply.TooOld(PLACE).encode());
    decoder.refusesOtherLengths(new ChangeReply.NotHere().encode());
  }
}
