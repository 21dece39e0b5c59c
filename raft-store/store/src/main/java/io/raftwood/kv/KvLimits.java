package io.raftwood.kv;

/** Bounds of records; checked in the HTTP layer and again at apply. */
public final class KvLimits {
  /** Longest key or hash field, in bytes; the request line allows less. */
  public static final int KEY_BYTES_MAX = 65_536;

  /** Longest member of a set or sorted set, in bytes: the size of hustdb's buffer. */
  public static final int MEMBER_BYTES_MAX = 2_097_152;

  /** Longest table name, in bytes. */
  public static final int TABLE_BYTES_MAX = 64;

  /** Largest value of a record, in bytes. */
  public static final int VALUE_BYTES_MAX = 32 << 20;

  /** Largest value at the first feature level, and of commands of Redis at every level. */
  public static final int FIRST_VALUE_BYTES_MAX = VALUE_BYTES_MAX - 1;

  /** hustdb's largest time to live, in seconds: 30 days; above it its records never expire. */
  public static final long TTL_SECONDS_MAX = 2_592_000;

  /** Most records that one purge removes. */
  public static final int PURGE_RECORDS_MAX = 10_000;

  /** Most rows that one command looks at to move records. */
  public static final int MOVED_RECORDS_MAX = 10_000;

  /** Most records on one page of a listing. */
  public static final int PAGE_RECORDS_MAX = 1000;

  /**
   * Most bytes of names and values on one page; a page that would hold more is refused, except that
   * a page of one record is always served.
   */
  public static final int PAGE_BYTES_MAX = 8_388_608;

  /** Most bytes of names and values on one page of a range; it ends before it would hold more. */
  public static final int RANGE_BYTES_MAX = 1_048_576;

  /** Most records that one reply counts. */
  public static final int COUNTED_RECORDS_MAX = 100_000;

  /** Largest offset of a page. */
  public static final long OFFSET_MAX = 100_000_000;

  /** Largest version, a u32; 1 comes after it. */
  public static final long VERSION_MAX = 0xffff_ffffL;

  /** Longest field or member of an object, in bytes; it may be empty. */
  public static final int ELEMENT_BYTES_MAX = MEMBER_BYTES_MAX;

  /** Largest element of a list: with the longest key, it fits into the reply to a pop. */
  public static final int LIST_ELEMENT_BYTES_MAX = 8_000_000;

  private static final String TABLE_CHARACTERS =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz_:.{}";

  /** The number of Redis databases. HTTP has the keys of database 0. */
  public static final int DATABASES = 16;

  /** A flush reports up to so many keys one by one: about what a watch buffer holds. */
  public static final int FLUSH_EVENTS_MAX = 100_000;

  private KvLimits() {}

  /**
   * Whether the API accepts this table name. Rows may have others, which are read and backed up as
   * all are.
   */
  public static boolean isTable(String name) {
    return !name.isEmpty()
        && name.length() <= TABLE_BYTES_MAX
        && name.chars().allMatch(next -> TABLE_CHARACTERS.indexOf(next) >= 0);
  }

  /** The version that a write gives to a record of {@code version}; 0 = there is none. */
  public static long versionAfter(long version) {
    return version == VERSION_MAX ? 1 : version + 1;
  }

  /** Longest name of a record of {@code kind}, in bytes. */
  public static int nameBytesMax(RecordKind kind) {
    boolean member = kind == RecordKind.SET_MEMBER || kind == RecordKind.SORTED_SET_MEMBER;
    return member ? MEMBER_BYTES_MAX : KEY_BYTES_MAX;
  }
}
