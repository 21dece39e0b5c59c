package io.raftwood.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PublicPemTest {
  @TempDir private Path directory;

  @Test
  void readsWhatAnyProgramSaved() throws IOException, GeneralSecurityException {
    PublicKey key = key("RSA", 2048);
    String text = "\ufeff" + pem(key).replace("\n", "\r\n");
    assertThat(PublicPem.read(file(text.getBytes(StandardCharsets.UTF_8)))).isEqualTo(key);
    assertThat(PublicPem.read(file(text.getBytes(StandardCharsets.UTF_16LE)))).isEqualTo(key);
  }

  @Test
  void saysInWordsWhatIsWrong() throws IOException, GeneralSecurityException {
    for (String text : new String[] {pem(key("EC", 256)), pem(key("RSA", 2048)).replace("A", "")}) {
      assertThatThrownBy(() -> PublicPem.read(file(text.getBytes(StandardCharsets.UTF_8))))
          .isInstanceOf(StartFailedException.class)
          .hasMessageContaining("another kind of key, or is damaged")
          .hasMessageNotContaining("Exception");
    }
    assertThatThrownBy(() -> PublicPem.read(file(new byte[] {'\n', (byte) 0xf6})))
        .hasMessageContaining("line 2 is not UTF-8");
  }

  private Path file(byte[] content) throws IOException {
    return Files.write(directory.resolve("public.pem"), content);
  }

  private static PublicKey key(String kind, int bits) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(kind);
    generator.initialize(bits);
    return generator.generateKeyPair().getPublic();
  }

  private static String pem(PublicKey key) {
    String text = Base64.getMimeEncoder().encodeToString(key.getEncoded());
    return "-----BEGIN PUBLIC KEY-----\n" + text + "\n-----END PUBLIC KEY-----\n";
  }
}
