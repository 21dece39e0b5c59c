package io.raftwood.raft.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.TotalDecoder;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Query;
import io.raftwood.raft.transaction.Transaction.Condition;
import io.raftwood.raft.transaction.Transaction.Step;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class TransactionCodecTest {
  private static final long SEED = 20261222;
  private static final Step PUT = new Step(true, 1, Bytes.of(7, 8));
  private static final Step GET = new Step(false, 4, Bytes.of(9));
  private static final Transaction TRANSACTION =
      new Transaction(
          List.of(
              new Condition(true, new Query(1, Bytes.of(3)), Expectation.EXISTS),
              new Condition(
                  false,
                  new Query(4, Bytes.of(5)),
                  new Expectation(
                      OptionalLong.of(2),
                      Optional.of(Bytes.utf8("v")),
                      OptionalLong.of(-1),
                      OptionalLong.of(1)))),
          List.of(PUT, GET),
          List.of(GET));
  private static final TotalDecoder DECODER =
      new TotalDecoder(TransactionCodec::decode, CorruptEntryException.class);

  @Test
  void encodingAllocatesOneCopy() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    List<Step> steps = Collections.nCopies(200, new Step(true, 1, Bytes.wrap(new byte[20_000])));
    Transaction large = Transaction.large(TRANSACTION.conditions(), steps);
    for (Transaction transaction :
        List.of(large, large.withWorkMax(1L << 33), new Transaction(List.of(), steps, steps))) {
      long before = threads.getCurrentThreadAllocatedBytes();
      long length = TransactionCodec.encode(transaction).length();

      assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(length * 3 / 2);
    }
  }

  @Test
  void readsWhatItWrote() {
    assertThat(TransactionCodec.decode(TransactionCodec.encode(TRANSACTION)))
        .isEqualTo(TRANSACTION);
    for (TransactionResult result :
        List.of(
            new TransactionResult.Done(3, List.of(Bytes.of(1, 2), Bytes.EMPTY)),
            new TransactionResult.Refused(1, 2, Bytes.of(5)),
            new TransactionResult.TooLong(),
            new TransactionResult.Crowded())) {
      assertThat(TransactionCodec.result(TransactionCodec.encode(result))).isEqualTo(result);
    }
  }

  @Test
  void keepsFormatOneByteForByte() {
    assertThat(TransactionCodec.encode(TRANSACTION).toHex())
        .isEqualTo(
            "01"
                + "02"
                + ("01" + "01" + "0103" + "00000000")
                + ("00" + "04" + "0105")
                + ("01" + "0000000000000002" + "01" + "0176")
                + ("01" + "ffffffffffffffff" + "01" + "0000000000000001")
                + ("02" + "01" + "01" + "020708" + "00" + "04" + "0109")
                + ("01" + "00" + "04" + "0109"));
    assertThat(TransactionCodec.encode(new TransactionResult.Done(2, List.of(Bytes.of(9)))).toHex())
        .isEqualTo("0101" + "02" + "01" + "0109");
    assertThat(TransactionCodec.encode(new TransactionResult.Refused(0, 3, Bytes.of(9))).toHex())
        .isEqualTo("0102" + "00" + "03" + "09");
    assertThat(TransactionCodec.encode(new TransactionResult.TooLong()).toHex()).isEqualTo("0103");
    assertThat(TransactionCodec.encode(new TransactionResult.Crowded()).toHex()).isEqualTo("0104");
  }

  @Test
  void readsOrRefusesWhateverIsDamaged() {
    Bytes payload = TransactionCodec.encode(TRANSACTION);
    DECODER.refusesOtherLengths(payload);
    DECODER.survivesDamage(payload, new SplittableRandom(SEED), 500);
    assertThatThrownBy(() -> TransactionCodec.result(Bytes.of(1, 9)))
        .isExactlyInstanceOf(MalformedBytesException.class);
  }

  @Test
  void whatCannotBeAppliedIsRefusedByBothSides() {
    for (int closed : new int[] {0, 254, 255}) {
      Step step = new Step(true, closed, Bytes.EMPTY);
      Transaction transaction = new Transaction(List.of(), List.of(step), List.of());
      assertThatIllegalArgumentException().isThrownBy(() -> TransactionCodec.encode(transaction));
      assertThatThrownBy(() -> TransactionCodec.decode(Bytes.of(1, 0, 1, 1, closed, 0, 0)))
          .isExactlyInstanceOf(CorruptEntryException.class)
          .hasMessage("transaction: family " + closed + " in a transaction");
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Transaction(List.of(), List.of(), List.of()));
    List<Step> many = Collections.nCopies(256, PUT);
    assertThat(new Transaction(List.of(), many, many).then()).hasSize(256);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Transaction(TRANSACTION.conditions(), many, many));
  }
}
