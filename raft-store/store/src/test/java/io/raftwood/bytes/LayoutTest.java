package io.raftwood.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LayoutTest {
  private sealed interface Message {}

  private record Ping(int port) implements Message {
    Ping {
      if (port == 0) {
        throw new IllegalArgumentException("no port");
      }
    }
  }

  private record Batch(List<Ping> pings, Optional<Bytes> key, long count) implements Message {}

  private static final Layout<Ping> PING = f -> new Ping(f.u16(Ping::port));

  private static final Layout<Batch> BATCH =
      f ->
          new Batch(
              f.list(Batch::pings, PING, 2),
              f.optional(Batch::key, Layout.sized(1, 2)),
              f.varint(Batch::count, 0, 300));

  private static final Variants<Message> PINGS =
      Variants.of(Message.class).add(1, Ping.class, PING);

  private static final Layout<Message> MESSAGE =
      PINGS.add(2, Batch.class, BATCH).exhaustive().inFormat(7);

  @Test
  void oneDeclarationEncodesAndDecodesTheFieldsInItsOrder() {
    Message batch = new Batch(List.of(new Ping(1), new Ping(258)), Optional.of(Bytes.of(9)), 300);
    Bytes bytes = Bytes.fromHex("07020200010102010109ac02");

    assertThat(MESSAGE.encode(batch)).isEqualTo(bytes);
    assertThat(MESSAGE.decode(bytes)).isEqualTo(batch);
  }

  @Test
  void valuesOutOfBoundsAreNotEncoded() {
    Ping ping = new Ping(1);
    for (Batch batch :
        List.of(
            new Batch(List.of(ping, ping, ping), Optional.empty(), 0),
            new Batch(List.of(), Optional.of(Bytes.EMPTY), 0),
            new Batch(List.of(), Optional.empty(), 301))) {
      assertThatIllegalArgumentException().isThrownBy(() -> MESSAGE.encode(batch));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "08010001", // format
        "07030001", // tag
        "070100", // too short
        "0701000100", // too long
        "07010000", // rejected by the constructor
        "0702030001000100010000", // three items
        "0702000200", // flag
        "070200010000", // empty key
        "07020000ad02" // 301
      })
  void damagedBytesAreMalformed(String hex) {
    assertThatExceptionOfType(MalformedBytesException.class)
        .isThrownBy(() -> MESSAGE.decode(Bytes.fromHex(hex)));
  }

  @Test
  void aMissingOrRepeatedTagFailsAtTheDeclaration() {
    assertThatIllegalStateException().isThrownBy(PINGS::exhaustive).withMessageContaining("Batch");
    assertThatIllegalStateException().isThrownBy(() -> PINGS.add(1, Batch.class, BATCH));
  }

  private sealed interface Shape {}

  private sealed interface Round extends Shape {}

  private record Circle() implements Round {}

  private record Ellipse() implements Round {}

  @Test
  void theRecordsOfASealedSubInterfaceNeedTagsToo() {
    Variants<Shape> circles = Variants.of(Shape.class).add(1, Circle.class, f -> new Circle());

    assertThatIllegalStateException()
        .isThrownBy(circles::exhaustive)
        .withMessageContaining("Ellipse");
    Variants<Shape> all = circles.add(2, Ellipse.class, f -> new Ellipse());
    assertThat(all.exhaustive()).isSameAs(all);
  }
}
