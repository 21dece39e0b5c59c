package io.raftwood.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextLinesTest {
  private static final long SEED = 20261222;
  private static final int LINE_MAX = 200_000;
  private static final String MARK = "\ufeff";
  private static final List<Charset> ENCODINGS =
      List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);
  private static final List<String> LINE_ENDS = List.of("\n", "\r\n");
  private static final List<String> PIECES =
      List.of("a", "key", "\t", " ", "ö", "é", "中文", "上", "😀", "{\"a\":1}", "ਅ", "%0A", "\u2028");

  private final SplittableRandom random = new SplittableRandom(SEED);

  @Test
  void readsWhatAnyProgramSaved() {
    for (int round = 0; round < 3000; round++) {
      List<String> lines = someLines();
      Charset encoding = ENCODINGS.get(random.nextInt(ENCODINGS.size()));
      String lineEnd = LINE_ENDS.get(random.nextInt(LINE_ENDS.size()));
      String text = String.join(lineEnd, lines) + lineEnd.repeat(random.nextInt(3));
      byte[] saved = (MARK + text).getBytes(encoding);
      assertThat(read(trickling(saved)))
          .as("seed %d round %d: %s", SEED, round, encoding)
          .isEqualTo(lines);
    }
  }

  @Test
  void refusesUtf16WithoutAMark() {
    for (String text : List.of("node:\n  name: Köln\n", "Köln\r\n", "secret", "x", "中\n", "\na")) {
      assertThat(read(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(text.lines().toList());
      for (Charset encoding : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
        assertRefused(text.getBytes(encoding), 1, "UTF-16 without a byte-order mark");
      }
    }
  }

  @Test
  void refusesLinesThatEndWithACarriageReturnAlone() {
    for (Charset encoding : ENCODINGS) {
      for (String text : List.of("a\rb", "a\rb\r", "a\r\r", "line\r".repeat(300_000))) {
        byte[] saved = (MARK + text).getBytes(encoding);
        assertRefused(saved, 1, "(CR) alone; save it with LF or CRLF");
        assertThatThrownBy(() -> lines(new ByteArrayInputStream(saved)).goOnBehind(1, 2))
            .hasMessageContaining("(CR) alone");
      }
    }
  }

  @Test
  void takesZeroCharactersAfterAMarkOrAFirstLineForWhatTheyAre() {
    for (String line : List.of("a\0b\0c", "key\0", "ke\0", "\0key", "a\0\0b")) {
      assertThat(read((MARK + line + "\nnext\n").getBytes(StandardCharsets.UTF_8)))
          .containsExactly(line, "next");
      assertThat(read(("first\nx" + line).getBytes(StandardCharsets.UTF_8)))
          .containsExactly("first", "x" + line);
    }
  }

  @Test
  void readsBackOrRefusesWhateverIsDamaged() {
    for (int round = 0; round < 3000; round++) {
      byte[] saved = (String.join("\n", someLines()) + "\n").getBytes(StandardCharsets.UTF_8);
      saved[random.nextInt(saved.length)] = (byte) random.nextInt(1, 256);
      Optional<String> text = Bytes.copyOf(saved).text();
      try {
        String read = String.join("\n", read(saved));
        assertThat(text).as("seed %d round %d", SEED, round).isPresent();
        assertThat(read.replaceAll("[\r\n]", ""))
            .as("seed %d round %d", SEED, round)
            .isEqualTo(text.get().replaceAll("[\r\n]", ""));
      } catch (UnreadableTextException e) {
        assertThat(e).hasMessageStartingWith("some.txt: line ");
      }
    }
  }

  @Test
  void refusesOtherEncodingsByTheLine() {
    assertRefused("a\nb\nK\u00f6ln\n".getBytes(StandardCharsets.ISO_8859_1), 3, "not UTF-8");
    assertRefused(
        new byte[] {-1, -2, 'a', 0, '\n', 0, 1, (byte) 0xd8, '\n', 0}, 2, "not valid UTF-16");
    assertRefused(new byte[] {'a', '\n', (byte) 0xc0, (byte) 0x80}, 2, "not UTF-8");
    assertRefused((MARK + MARK + "a").getBytes(StandardCharsets.UTF_8), 1, "byte-order mark");
    assertRefused(("a\n" + MARK + "b").getBytes(StandardCharsets.UTF_8), 2, "byte-order mark");
    assertRefused(new byte[] {(byte) 0xff, (byte) 0xfe, 'a', 0, 'b'}, 1, "UTF-16");
    assertRefused(
        "a\n".concat("b".repeat(LINE_MAX + 1)).getBytes(StandardCharsets.UTF_8), 2, "longer");
  }

  @Test
  void keepsEmptyLinesThatOthersFollow() {
    assertThat(read("\n\na\r\n\r\nb\n\n\n".getBytes(StandardCharsets.UTF_8)))
        .containsExactly("", "", "a", "", "b");
    assertThat(read("\n\r\n".getBytes(StandardCharsets.UTF_8))).isEmpty();
    assertThat(read(new byte[0])).isEmpty();
  }

  @Test
  void keepsCarriageReturnsInsideLines() {
    assertThat(read("a\rb\r\nc\n".getBytes(StandardCharsets.UTF_8))).containsExactly("a\rb", "c");
  }

  @Test
  void goesOnBehindALine() {
    for (Charset encoding : ENCODINGS) {
      byte[] saved = (MARK + "first\r\nsecond\r\nthird").getBytes(encoding);
      TextLines begun = lines(new ByteArrayInputStream(saved));
      begun.next();
      TextLines rest = lines(new ByteArrayInputStream(saved));
      rest.goOnBehind(begun.lines(), begun.bytes());
      assertThat(rest.next()).contains("second");
      assertThat(rest.lines()).isEqualTo(2);
      assertThat(rest.next()).contains("third");
      assertThat(rest.bytes()).isEqualTo(saved.length);
    }
  }

  @Test
  void answersALineBeforeTheNextHasCome() {
    InputStream in =
        new InputStream() {
          private final byte[] line = "get a\n".getBytes(StandardCharsets.UTF_8);
          private boolean given;

          @Override
          public int read() {
            throw new AssertionError("only whole lines are asked for");
          }

          @Override
          public int read(byte[] target, int offset, int length) {
            assertThat(given).as("asked again").isFalse();
            given = true;
            System.arraycopy(line, 0, target, offset, line.length);
            return line.length;
          }
        };
    assertThat(lines(in).next()).contains("get a");
  }

  @Test
  void saysInWordsWhyAFileCannotBeRead(@TempDir Path directory) throws IOException {
    Path missing = directory.resolve("missing");
    assertThatThrownBy(() -> TextLines.of(missing, LINE_MAX))
        .hasMessage(missing + ": no such file");
    try (TextLines lines = TextLines.of(directory, LINE_MAX)) {
      assertThatThrownBy(lines::next).hasMessage(directory + ": Is a directory");
    }
    Path file = Files.writeString(directory.resolve("file"), "a\r\nb");
    try (TextLines lines = TextLines.of(file, LINE_MAX)) {
      assertThat(lines.rest()).isEqualTo("a\nb\n");
    }
  }

  private List<String> someLines() {
    List<String> lines = new ArrayList<>();
    for (int count = random.nextInt(1, 6); count > 0; count--) {
      StringBuilder line = new StringBuilder();
      for (int pieces = random.nextInt(8); pieces > 0; pieces--) {
        line.append(PIECES.get(random.nextInt(PIECES.size())));
      }
      lines.add(line.toString());
    }
    lines.add("last" + (random.nextInt(50) == 0 ? "x".repeat(150_000) : ""));
    return lines;
  }

  /** Gives a few bytes at a time, as a pipe does. */
  private InputStream trickling(byte[] bytes) {
    return new ByteArrayInputStream(bytes) {
      @Override
      public synchronized int read(byte[] target, int offset, int length) {
        int most = bytes.length > 10_000 ? length : random.nextInt(1, 9);
        return super.read(target, offset, Math.min(length, most));
      }
    };
  }

  private static void assertRefused(byte[] saved, int line, String why) {
    assertThatThrownBy(() -> read(saved))
        .isInstanceOf(UnreadableTextException.class)
        .hasMessageStartingWith("some.txt: line " + line + " ")
        .hasMessageContaining(why);
  }

  private static List<String> read(byte[] saved) {
    return read(new ByteArrayInputStream(saved));
  }

  private static List<String> read(InputStream in) {
    TextLines lines = lines(in);
    List<String> read = new ArrayList<>();
    for (Optional<String> line = lines.next(); line.isPresent(); line = lines.next()) {
      read.add(line.get());
      assertThat(lines.lines()).isEqualTo(read.size());
    }
    return read;
  }

  private static TextLines lines(InputStream in) {
    return new TextLines(in, "some.txt", LINE_MAX);
  }
}
