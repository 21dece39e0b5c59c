package io.raftwood.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class StoredItemTest {
  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void whatSavesAPageIsCompressed() {
    byte[] content = text(9000);
    StoredItem stored = StoredItem.of(new LogItem(true, content));
    assertThat(stored.marks()).isEqualTo(StoredItem.MARKED | StoredItem.PACKED);
    assertThat(stored.bytes().length).isLessThan(8192);
    assertThat(stored.content()).isEqualTo(content);
  }

  @Test
  void whatSavesNoneStaysAsItIs() {
    byte[] noise = new byte[9000];
    random.nextBytes(noise);
    for (byte[] content : new byte[][] {new byte[0], text(4000), noise, text(300_000)}) {
      StoredItem stored = StoredItem.of(new LogItem(false, content));
      assertThat(stored.marks()).isZero();
      assertThat(stored.bytes()).isSameAs(content);
      assertThat(stored.content()).isSameAs(content);
    }
  }

  @Test
  void aLargeOneIsTriedByItsBeginning() {
    byte[] content = text(100_000);
    StoredItem stored = StoredItem.of(new LogItem(false, content));
    assertThat(stored.bytes().length).isLessThan(75_000);
    assertThat(stored.content()).isEqualTo(content);

    byte[] dense = text(100_000);
    byte[] noise = new byte[8192];
    random.nextBytes(noise);
    System.arraycopy(noise, 0, dense, 0, noise.length);
    assertThat(StoredItem.of(new LogItem(false, dense)).bytes()).isSameAs(dense);
  }

  private byte[] text(int length) {
    byte[] text = new byte[length];
    for (int i = 0; i < length; i++) {
      text[i] = (byte) ('a' + random.nextInt(4));
    }
    return text;
  }
}
