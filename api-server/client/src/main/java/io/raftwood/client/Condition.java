package io.raftwood.client;

/**
 * A condition of a {@link Transaction}. It holds if its record exists and meets what the other
 * methods add. Immutable.
 *
 * {@snippet :
 * Condition.field("stock", "pears").atLeast(2)
 * Condition.key("order:7").negate()
 * }
 */
public final class Condition {
  private final Call call;
  private final boolean positive;

  Condition(Call call, boolean positive) {
    this.call = call;
    this.positive = positive;
  }

  /** The key exists. */
  public static Condition key(byte[] key) {
    return new Condition(Table.KEYS.get(key), true);
  }

  /** Like {@link #key(byte[])}. */
  public static Condition key(String key) {
    return key(Call.utf8(key));
  }

  /** The hash has the field. */
  public static Condition field(String hash, byte[] field) {
    return new Condition(Table.hash(hash).get(field), true);
  }

  /** Like {@link #field(String, byte[])}. */
  public static Condition field(String hash, String field) {
    return field(hash, Call.utf8(field));
  }

  /** The set has the member. */
  public static Condition member(String set, byte[] member) {
    return new Condition(Table.set(set).get(member), true);
  }

  /** Like {@link #member(String, byte[])}. */
  public static Condition member(String set, String member) {
    return member(set, Call.utf8(member));
  }

  /** The sorted set has the member, whose number is its score. */
  public static Condition scoredMember(String set, byte[] member) {
    return new Condition(Table.sortedSet(set).get(member), true);
  }

  /** Like {@link #scoredMember(String, byte[])}. */
  public static Condition scoredMember(String set, String member) {
    return scoredMember(set, Call.utf8(member));
  }

  /** The tree has the key. */
  public static Condition treeKey(String tree, String key) {
    return new Condition(Op.treeGet(tree, key).call(), true);
  }

  /** It also has this value. Members have none. */
  public Condition hasValue(byte[] value) {
    if (!call.route().endsWith("get")) {
      throw new IllegalArgumentException("a member has no value");
    }
    return with(call.with("val", value));
  }

  /** Like {@link #hasValue(byte[])}. */
  public Condition hasValue(String value) {
    return hasValue(Call.utf8(value));
  }

  /** It is also at this {@linkplain Entry#revision revision}. */
  public Condition hasRevision(long revision) {
    return with(call.with(call.isOfTree() ? "ver" : "rev", requireRevision(revision)));
  }

  /** Its value is also an integer of at least {@code min}. */
  public Condition atLeast(long min) {
    return with(call.with("min", min));
  }

  /** Its value is also an integer of at most {@code max}. */
  public Condition atMost(long max) {
    return with(call.with("max", max));
  }

  /** The opposite of this whole condition, to which nothing more can be added. */
  public Condition negate() {
    return new Condition(call, !positive);
  }

  private Condition with(Call stricter) {
    if (!positive || stricter.fields().size() == call.fields().size()) {
      throw new IllegalStateException("give each requirement once, and before negate()");
    }
    return new Condition(stricter, true);
  }

  static long requireRevision(long revision) {
    if (revision <= 0) {
      throw new IllegalArgumentException(revision + " is no revision");
    }
    return revision;
  }

  String line() {
    return call.line(positive ? "if" : "if-not");
  }
}
