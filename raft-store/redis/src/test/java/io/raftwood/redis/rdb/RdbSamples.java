package io.raftwood.redis.rdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import java.util.List;

/** Values in the encodings that are read, most of which are never written. */
final class RdbSamples {
  private static final String ZIPLIST = "10 10000000 0d000000 0200 000161 03f3 ff";
  private static final String LISTPACK = "0c 0c000000 0200 816102 0201 ff";
  private static final String ID = "0000000000000001 0000000000000001";
  private static final String TIME = "0000000000100000";
  private static final String NODE =
      "01 10" + ID + "1d 1d000000 0a00 0101 0001 0101 816102 0001 0201 0001 0001 816202 0401 ff";
  private static final String PENDING = "01" + ID + TIME + "01";

  /**
   * {@code value} begins with its encoding; {@code read} of the key {@code k} gives {@code shown}.
   */
  record Sample(int version, String hex, String read, String shown) {
    Bytes value() {
      return Bytes.fromHex(hex.replace(" ", ""));
    }
  }

  static final List<Sample> ALL =
      List.of(
          new Sample(9, "00 c1 feff", "GET k", "-2"),
          new Sample(9, "00 c3 05 0a 0061 e00000", "GET k", "aaaaaaaaaa"),
          new Sample(9, "01 02 0161 c002", "LRANGE k 0 -1", "a 2"),
          new Sample(6, "03 02 0161 0132 0162 ff", "ZRANGE k 0 -1", "b a"),
          new Sample(9, "05 01 0161 0000000000000040", "ZRANGEBYSCORE k 2 2", "a"),
          new Sample(
              6,
              "0a 17 17000000 0d000000 0200 00feff fe03000000f0000080 ff",
              "LRANGE k 0 -1",
              "-1 -8388608"),
          new Sample(9, "0b 0c 02000000 02000000 ffff 0200", "SMEMBERS k", "-1 2"),
          new Sample(9, "0c" + ZIPLIST, "ZRANGEBYSCORE k 2 2", "a"),
          new Sample(9, "0d" + ZIPLIST, "HGETALL k", "a 2"),
          new Sample(9, "0e 02" + ZIPLIST + ZIPLIST, "LRANGE k 0 -1", "a 2 a 2"),
          new Sample(
              9,
              "0f" + NODE + "01 0101 01 0167 0101" + PENDING + "01 0163" + TIME + "01" + ID,
              "XPENDING k g",
              "1 1-1 1-1 c 1"),
          new Sample(10, "10" + LISTPACK, "HGETALL k", "a 2"),
          new Sample(10, "12 02 01 0162 02" + LISTPACK, "LRANGE k 0 -1", "b a 2"),
          new Sample(80, "16 02 0161 0162" + TIME + "0163 0164 0100000000000000", "HKEYS k", "a"),
          new Sample(
              12, "18" + TIME + "01 02 0161 0162", "HPEXPIRETIME k FIELDS 1 a", "17592186044417"),
          new Sample(
              14,
              "1b"
                  + NODE
                  + "01 0101 0101 0000 01 01 0167 0101 01"
                  + PENDING
                  + "00 01"
                  + ID
                  + "0101 00 0000",
              "XRANGE k - +",
              "1-1 a b"));

  private RdbSamples() {}

  static Bytes payload(Bytes value, int version) {
    Bytes summed = value.concat(Bytes.of(version, 0));
    long checksum = Crc64.update(0, summed.unsafeArray(), 0, summed.length());
    return new ByteWriter().raw(summed).u64(Long.reverseBytes(checksum)).toBytes();
  }

  /** A file without a checksum, which has the sample under a key with an expiry and hints. */
  static Bytes file(Sample sample) {
    String header =
        sample.version < 80 ? "REDIS00" + sample.version / 10 + sample.version % 10 : "VALKEY080";
    return new ByteWriter()
        .raw(Bytes.utf8(header))
        .raw(Bytes.fromHex("fa01610162f50161f701020100fe03fb0101f4010101fc" + TIME + "f801f901"))
        .u8(sample.value().at(0))
        .u8(1)
        .u8('k')
        .raw(sample.value().slice(1))
        .u8(RdbCodes.END)
        .u64(0)
        .toBytes();
  }
}
