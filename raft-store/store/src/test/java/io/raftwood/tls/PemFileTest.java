package io.raftwood.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.raftwood.fixtures.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files as other tools write them, and as people save them. */
class PemFileTest {
  private static final TlsFiles NODE = TestCertificates.node("n1");

  @TempDir private Path dir;

  @Test
  void oneFileMayHoldEverythingHoweverItWasSaved() throws IOException {
    String key = Files.readString(NODE.key());
    String leaf = Files.readString(NODE.certificate());
    String ca = Files.readString(NODE.ca());
    String all = key + leaf + ca;
    List<byte[]> saved =
        List.of(
            all.getBytes(UTF_8),
            (ca + leaf + key).getBytes(UTF_8),
            (key.strip() + leaf.strip() + ca.strip()).getBytes(UTF_8),
            ("\ufeff" + leaf + "\ufeff" + ca + key).getBytes(UTF_8),
            ("\ufeff" + all.replace("\n", "\r\n")).getBytes(UTF_16LE),
            ("subject=M\u00fcller\n" + all.indent(4) + "the end").getBytes(ISO_8859_1));

    for (byte[] bytes : saved) {
      Path file = Files.write(dir.resolve("all.pem"), bytes);
      assertThat(PemFile.leafFirst(file))
          .containsExactly(only(NODE.certificate()), only(NODE.ca()));
      assertThat(key(file, file)).isEqualTo(key(NODE.key(), NODE.certificate()));
    }
  }

  @Test
  void whatWouldNeedAGuessIsRefusedWithItsCause() throws IOException {
    String ca = Files.readString(NODE.ca());
    Path unmarked = Files.write(dir.resolve("unmarked"), ca.getBytes(UTF_16LE));
    Path returns = Files.writeString(dir.resolve("returns"), ca.replace('\n', '\r'));

    assertThatExceptionOfType(BadCertificateException.class)
        .isThrownBy(() -> PemFile.certificates(unmarked))
        .withMessageContaining("UTF-16 without a byte-order mark");
    assertThatExceptionOfType(BadCertificateException.class)
        .isThrownBy(() -> PemFile.certificates(returns))
        .withMessageContaining("(CR) alone");
  }

  @Test
  void filesOfTwoEncodingsThatWereConcatenatedLoseNoCertificateSilently() throws IOException {
    byte[] plain = Files.readAllBytes(NODE.ca());
    byte[] wide = ("\ufeff" + Files.readString(NODE.certificate())).getBytes(UTF_16LE);
    for (byte[][] parts : new byte[][][] {{plain, wide}, {wide, plain}}) {
      Path mixed = Files.write(dir.resolve("mixed"), parts[0]);
      Files.write(mixed, parts[1], StandardOpenOption.APPEND);

      assertThatExceptionOfType(BadCertificateException.class)
          .isThrownBy(() -> PemFile.certificates(mixed))
          .withMessageContaining("mixes UTF-8 and UTF-16");
    }
  }

  @Test
  void whatIsCommentedOutDoesNotCount() throws IOException {
    String removed = Files.readString(NODE.certificate()).replaceAll("(?m)^", "# ");
    Path file =
        Files.writeString(dir.resolve("ca"), "\ufeff" + removed + Files.readString(NODE.ca()));

    assertThat(PemFile.certificates(file)).containsExactly(only(NODE.ca()));
  }

  @Test
  void aCertificateThatIsCutOffIsNotPassedOver() throws IOException {
    String whole = Files.readString(NODE.ca());
    String half = whole.substring(0, whole.length() / 2);

    for (String text : List.of(whole + half, half + whole)) {
      Path file = Files.writeString(dir.resolve("ca"), text);
      assertThatExceptionOfType(BadCertificateException.class)
          .isThrownBy(() -> PemFile.certificates(file))
          .withMessageContaining("is damaged");
    }
  }

  static X509Certificate only(Path file) {
    return PemFile.leafFirst(file).get(0);
  }

  private static PrivateKey key(Path key, Path certificate) {
    return PemFile.key(key, only(certificate), certificate);
  }
}
