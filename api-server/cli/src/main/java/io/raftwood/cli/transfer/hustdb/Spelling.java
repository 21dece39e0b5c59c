package io.raftwood.cli.transfer.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PercentEncoder;
import java.util.List;

/**
 * The ways in which clients write a key or field into a URL. hustdb routes by that text, so one
 * name can lie on different nodes. The ledger keeps sets of ordinals.
 */
enum Spelling {
  /** Only what would end the parameter, or cannot be sent, is escaped. UTF-8 stays as it is. */
  PLAIN("!\"$'()*+,/:<=>?@[\\]^`{|}~"),
  /** What is not ASCII is escaped too. */
  ASCII("!\"$'()*+,/:<=>?@[\\]^`{|}~"),
  /** RFC 3986, as by curl, PHP's {@code rawurlencode} and most libraries. */
  STRICT("~"),
  /** Python's {@code quote}. */
  PATH("~/"),
  /** JavaScript's {@code encodeURIComponent}. */
  COMPONENT("~!*'()"),
  /** Forms as by Python and Go. hustdb stores the plus sign that stands for a space. */
  FORM("~+"),
  /** Forms as by Java and browsers. */
  JAVA_FORM("*+");

  static final List<Spelling> ALL = List.of(values());

  /** The set of all, as bits. */
  static final int ANY = (1 << ALL.size()) - 1;

  /** Instead of a set: the record lies where the front end does not look. */
  static final int UNREACHABLE = ANY + 1;

  // An encoder never changes once it is made.
  @SuppressWarnings("ImmutableEnumChecker")
  private final PercentEncoder encoder;

  /** Letters, digits, {@code -._} and {@code kept} stay unescaped. */
  Spelling(String kept) {
    StringBuilder escaped = new StringBuilder();
    "!\"#$%&'()*+,/:;<=>?@[\\]^`{|}~"
        .chars()
        .filter(c -> kept.indexOf(c) < 0)
        .forEach(escaped::appendCodePoint);
    encoder = PercentEncoder.reserving(escaped.toString());
  }

  String of(Bytes name) {
    String ascii = encoder.encode(name);
    if (this != PLAIN || ascii.length() == name.length() || name.text().isEmpty()) {
      return ascii;
    }
    StringBuilder text = new StringBuilder();
    name.toUtf8()
        .codePoints()
        .mapToObj(Character::toString)
        .forEach(one -> text.append(one.charAt(0) < 0x80 ? encoder.encode(Bytes.utf8(one)) : one));
    return text.toString();
  }

  /** Whether all spellings of {@code name} are the same. */
  static boolean isUnique(Bytes name) {
    return STRICT.of(name).length() == name.length()
        && JAVA_FORM.of(name).length() == name.length();
  }

  int bit() {
    return 1 << ordinal();
  }

  /** The members of the set {@code bits}. */
  static List<Spelling> in(int bits) {
    return ALL.stream().filter(spelling -> (bits & spelling.bit()) != 0).toList();
  }
}
