package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import java.util.Base64;

/** A base64 encoder that works in slices, to avoid a copy of a large value. For one response. */
final class Base64Text {
  /** A multiple of the three bytes that base64 takes together. */
  private static final int SLICE_BYTES = 3 << 14;

  private static final Base64.Encoder BASE64 = Base64.getEncoder();

  private byte[] encoded = new byte[256];

  /** How much {@link #write} writes. */
  static int length(Bytes bytes) {
    return (bytes.length() + 2) / 3 * 4;
  }

  void write(Bytes bytes, ByteWriter out) {
    for (int at = 0; at < bytes.length(); at += SLICE_BYTES) {
      Bytes slice =
          bytes.length() <= SLICE_BYTES
              ? bytes
              : bytes.slice(at, Math.min(bytes.length(), at + SLICE_BYTES));
      if (encoded.length < length(slice)) {
        encoded = new byte[length(slice)];
      }
      out.raw(encoded, BASE64.encode(slice.unsafeArray(), encoded));
    }
  }
}
