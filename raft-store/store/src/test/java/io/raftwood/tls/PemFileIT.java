package io.raftwood.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.raftwood.fixtures.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys as OpenSSL writes them. */
class PemFileIT {
  private static final TlsFiles NODE = TestCertificates.node("n1");

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({
    "genrsa -traditional -out key 2048, RSA PRIVATE KEY",
    "ecparam -genkey -name prime256v1 -out key, EC PRIVATE KEY",
    "ecparam -genkey -name secp384r1 -noout -out key, EC PRIVATE KEY",
    "ecparam -genkey -name secp521r1 -noout -out key, EC PRIVATE KEY",
    "genpkey -algorithm ed25519 -out key, PRIVATE KEY"
  })
  void keysOfEachFormFitTheirCertificateAlone(String generate, String label) throws Exception {
    openssl(generate);
    openssl("req -x509 -key key -subj /CN=n1 -out crt");
    Path key = dir.resolve("key");

    assertThat(key).content().contains("BEGIN " + label);
    assertThat(key(key, dir.resolve("crt")).getFormat()).isEqualTo("PKCS#8");
    assertThatExceptionOfType(BadCertificateException.class)
        .isThrownBy(() -> key(key, NODE.certificate()))
        .withMessageContaining("is not the private key of the certificate");
  }

  @ParameterizedTest
  @CsvSource({"pkey", "pkey -traditional"})
  void aPasswordIsNamedAsTheCause(String convert) throws Exception {
    Files.copy(NODE.key(), dir.resolve("plain"));
    openssl(convert + " -in plain -aes128 -passout pass:secret -out key");

    assertThatExceptionOfType(BadCertificateException.class)
        .isThrownBy(() -> key(dir.resolve("key"), NODE.certificate()))
        .withMessageContainingAll("has a password", "openssl pkcs8 -topk8 -nocrypt");
  }

  private void openssl(String arguments) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(("openssl " + arguments).split(" "))
            .directory(dir.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
  }

  private static PrivateKey key(Path key, Path certificate) {
    return PemFile.key(key, PemFileTest.only(certificate), certificate);
  }
}
