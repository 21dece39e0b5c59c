package io.raftwood.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.interfaces.ECPublicKey;
import java.util.HexFormat;

/**
 * Wraps a key of a traditional form in PKCS#8, the only form that the JDK takes. PKCS#8 is the same
 * bytes behind the name of their algorithm, so the JDK still does all parsing. Bouncy Castle would
 * do the same, but checking its signed jar adds a third of a second to each command.
 */
final class Pkcs8 {
  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final byte[] VERSION = HexFormat.of().parseHex("020100");

  /** The object identifier rsaEncryption, and NULL for its parameters. */
  private static final byte[] RSA = HexFormat.of().parseHex("06092a864886f70d0101010500");

  /** The object identifier id-ecPublicKey; that of the curve follows it. */
  private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

  private Pkcs8() {}

  /** Wraps an {@code RSA PRIVATE KEY}. */
  static byte[] ofPkcs1(byte[] key) {
    return der(SEQUENCE, VERSION, der(SEQUENCE, RSA), der(OCTET_STRING, key));
  }

  /** Wraps an {@code EC PRIVATE KEY} on the curve of {@code certified}. */
  static byte[] ofSec1(byte[] key, ECPublicKey certified)
      throws GeneralSecurityException, IOException {
    AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
    curve.init(certified.getParams());
    return der(SEQUENCE, VERSION, der(SEQUENCE, EC, curve.getEncoded()), der(OCTET_STRING, key));
  }

  private static byte[] der(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    int length = content.size();
    int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length >= 0x80) {
      out.write(0x80 | lengthBytes);
    }
    for (int i = Math.max(lengthBytes, 1) - 1; i >= 0; i--) {
      out.write(length >>> Byte.SIZE * i);
    }
    out.writeBytes(content.toByteArray());
    return out.toByteArray();
  }
}
