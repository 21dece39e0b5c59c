package io.raftwood.redis.rdb;

/** The numbers of the format. */
final class RdbCodes {
  // Encodings of values.
  static final int STRING = 0;
  static final int LIST = 1;
  static final int SET = 2;
  static final int ZSET_TEXT_SCORES = 3;
  static final int HASH = 4;
  static final int ZSET = 5;
  static final int MODULE = 7;
  static final int LIST_ZIPLIST = 10;
  static final int SET_INTSET = 11;
  static final int ZSET_ZIPLIST = 12;
  static final int HASH_ZIPLIST = 13;
  static final int LIST_ZIPLISTS = 14;
  static final int STREAM = 15;
  static final int HASH_LISTPACK = 16;
  static final int ZSET_LISTPACK = 17;
  static final int LIST_LISTPACKS = 18;
  static final int STREAM_COUNTERS = 19;
  static final int SET_LISTPACK = 20;
  static final int STREAM_ACTIVE_TIMES = 21;

  // From here on, Redis and Valkey give different meanings to the same numbers.
  static final int VALKEY_HASH_EXPIRING = 22;
  static final int HASH_EXPIRING = 24;
  static final int HASH_EXPIRING_LISTPACK = 25;
  static final int STREAM_PRODUCERS = 26;
  static final int STREAM_RELEASED = 27;
  static final int ARRAY = 28;

  // Opcodes, which stand between the keys of a file. The first is Redis' own.

  static final int KEY_METADATA = 243;
  static final int SLOT_SIZES = 244;
  static final int FUNCTION = 245;
  static final int MODULE_DATA = 247;
  static final int IDLE_TIME = 248;
  static final int FREQUENCY = 249;
  static final int AUX = 250;
  static final int DATABASE_SIZES = 251;
  static final int EXPIRY_MILLIS = 252;
  static final int EXPIRY_SECONDS = 253;
  static final int DATABASE = 254;
  static final int END = 255;

  // The first byte of a length or a string.
  static final int LENGTH_14_BITS = 0x40;
  static final int LENGTH_32_BITS = 0x80;
  static final int LENGTH_64_BITS = 0x81;
  static final int INTEGER_8_BITS = 0xc0;
  static final int COMPRESSED = 0xc3;

  // Flags of a stream's entry.
  static final int ENTRY_DELETED = 1;
  static final int ENTRY_SAME_FIELDS = 2;

  private RdbCodes() {}
}
