package io.raftwood.json;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.json.JsonMember.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * A strict RFC 8259 parser of JSON objects: no comments, single quotes, trailing commas or other
 * number syntaxes. Lenient parsers guess, and what is read here is stored. The one exception is
 * unescaped control characters in strings, which are unambiguous. It parses UTF-8 in place, since
 * decoding would copy a large value several times.
 */
public final class JsonObjectText {
  /** The limit on members in one text: each takes forty times its minimal JSON size in memory. */
  public static final int MEMBERS_MAX = 100_000;

  private static final int DEPTH_MAX = 64;
  private static final int SHOWN_MAX = 0x7e;

  private final Bytes text;
  private final int first;
  private final int end;
  private int at;
  private int membersRead;

  private JsonObjectText(Bytes text, int first, int end) {
    this.text = text;
    this.first = first;
    this.end = end;
    this.at = first;
  }

  /**
   * The members of the object that {@code text} is, in their order; names may repeat.
   *
   * @throws MalformedJsonException if it is not a JSON object
   */
  public static List<JsonMember> members(String text) {
    return members(Bytes.utf8(text));
  }

  /** Like {@link #members(String)}, but also rejects invalid UTF-8. */
  public static List<JsonMember> members(Bytes utf8) {
    return members(utf8, 0, utf8.length());
  }

  /** Like {@link #members(Bytes)}, for the bytes from {@code from} to {@code to}, exclusive. */
  public static List<JsonMember> members(Bytes utf8, int from, int to) {
    if (!utf8.isUtf8(from, to)) {
      throw new MalformedJsonException("not UTF-8");
    }
    JsonObjectText reader = new JsonObjectText(utf8, from, to);
    if (reader.next() != '{') {
      throw notAnObject();
    }
    List<JsonMember> members = reader.object(1);
    reader.blanks();
    if (reader.at < to) {
      throw new MalformedJsonException("something behind the object");
    }
    return members;
  }

  /**
   * The members of each object in {@code array}, a member that this class has read.
   *
   * @throws MalformedJsonException when it is no array of objects
   */
  public static List<List<JsonMember>> objects(JsonMember array) {
    JsonObjectText reader = new JsonObjectText(array.utf8(), 0, array.utf8().length());
    if (array.kind() != Kind.NESTED || reader.next() != '[') {
      throw new MalformedJsonException(array.name() + " is not an array");
    }
    List<List<JsonMember>> objects = new ArrayList<>();
    for (char after = reader.ahead(); after != ']'; after = reader.next()) {
      if (reader.next() != '{') {
        throw new MalformedJsonException(array.name() + " is not an array of objects");
      }
      objects.add(reader.object(1));
    }
    return objects;
  }

  private static MalformedJsonException notAnObject() {
    return new MalformedJsonException("not a JSON object");
  }

  /** The error for a next character that is not {@code wanted}. */
  private MalformedJsonException unexpected(String wanted) {
    if (at >= end) {
      return notAnObject();
    }
    char found = text.slice(at, Math.min(end, at + 4)).toUtf8().charAt(0);
    String shown =
        found > ' ' && found <= SHOWN_MAX
            ? String.valueOf(found)
            : String.format("U+%04X", (int) found);
    return new MalformedJsonException(
        "not JSON at " + place() + ": " + wanted + " is expected, not " + shown);
  }

  /** The current position for messages. Omits line 1, since most texts have only one. */
  private String place() {
    int lines = 0;
    int characters = 0;
    for (int i = first; i < at; i++) {
      boolean continues = (text.at(i) & 0xc0) == 0x80;
      lines += text.at(i) == '\n' ? 1 : 0;
      characters = text.at(i) == '\n' ? 0 : characters + (continues ? 0 : 1);
    }
    String character = "character " + (characters + 1);
    return lines == 0 ? character : "line " + (lines + 1) + ", " + character;
  }

  private void blanks() {
    while (isBlank(current())) {
      at++;
    }
  }

  private static boolean isBlank(char one) {
    return one == ' ' || one == '\t' || one == '\r' || one == '\n';
  }

  /** Consumes the next character after whitespace; 0 at the end. */
  private char next() {
    char found = ahead();
    at++;
    return found;
  }

  /** Peeks at the next character after whitespace; 0 at the end. */
  private char ahead() {
    blanks();
    return current();
  }

  private char current() {
    return at < end ? (char) text.at(at) : 0;
  }

  /** Parses the members of an object whose opening brace is already consumed. */
  private List<JsonMember> object(int depth) {
    List<JsonMember> members = new ArrayList<>();
    if (ahead() == '}') {
      at++;
      return members;
    }
    while (true) {
      if (ahead() != '"') {
        throw unexpected("a name in double quotes");
      }
      if (++membersRead > MEMBERS_MAX) {
        throw new MalformedJsonException("more than " + MEMBERS_MAX + " members");
      }
      String name = string().toUtf8();
      expect(':', "a colon");
      members.add(value(name, depth));
      if (ahead() == '}') {
        at++;
        return members;
      }
      expect(',', "a comma or }");
    }
  }

  private void expect(char one, String wanted) {
    if (ahead() != one) {
      throw unexpected(wanted);
    }
    at++;
  }

  private JsonMember value(String name, int depth) {
    char opening = ahead();
    int start = at;
    switch (opening) {
      case '"':
        return new JsonMember(name, Kind.STRING, string());
      case '{', '[':
        nested(opening, depth + 1);
        return new JsonMember(name, Kind.NESTED, text.slice(start, at));
      case 't':
        return word(name, Kind.BOOLEAN, "true");
      case 'f':
        return word(name, Kind.BOOLEAN, "false");
      case 'n':
        return word(name, Kind.NULL, "null");
      default:
        number();
        return new JsonMember(name, Kind.NUMBER, text.slice(start, at));
    }
  }

  private JsonMember word(String name, Kind kind, String word) {
    if (!follows(word)) {
      throw unexpected("a value");
    }
    at += word.length();
    return new JsonMember(name, kind, word);
  }

  private boolean follows(String ascii) {
    return text.slice(at, Math.min(end, at + ascii.length())).equals(Bytes.utf8(ascii));
  }

  private void nested(char opening, int depth) {
    if (depth > DEPTH_MAX) {
      throw new MalformedJsonException("arrays and objects within more than " + DEPTH_MAX);
    }
    at++;
    if (opening == '{') {
      JsonMember.byName(object(depth));
      return;
    }
    if (ahead() == ']') {
      at++;
      return;
    }
    while (true) {
      value("", depth);
      if (ahead() == ']') {
        at++;
        return;
      }
      expect(',', "a comma or ]");
    }
  }

  private void number() {
    if (current() == '-') {
      at++;
    }
    if (current() == '0') {
      at++;
    } else {
      digits();
    }
    if (current() == '.') {
      at++;
      digits();
    }
    if (current() == 'e' || current() == 'E') {
      at++;
      if (current() == '+' || current() == '-') {
        at++;
      }
      digits();
    }
  }

  private void digits() {
    int start = at;
    while (current() >= '0' && current() <= '9') {
      at++;
    }
    if (at == start) {
      throw unexpected("a value");
    }
  }

  /** The characters of the string that begins here. */
  private Bytes string() {
    int start = ++at;
    plain();
    if (current() == '"') {
      return text.slice(start, at++);
    }
    ByteWriter all = new ByteWriter(closingQuote() - start);
    at = start;
    while (current() != '"') {
      if (at >= end) {
        throw notAnObject();
      }
      char next = current();
      at++;
      if (next == '\\') {
        escaped(all);
      } else {
        all.u8(next);
      }
    }
    at++;
    return all.toBytes();
  }

  /** Skips to the next quote or backslash. */
  private void plain() {
    while (at < end && text.at(at) != '"' && text.at(at) != '\\') {
      at++;
    }
  }

  /** The index of the current string's closing quote, or the end of the text. */
  private int closingQuote() {
    int i = at;
    while (i < end && text.at(i) != '"') {
      i += text.at(i) == '\\' ? 2 : 1;
    }
    return i;
  }

  /** Decodes an escape whose backslash is already consumed. */
  private void escaped(ByteWriter into) {
    char code = current();
    switch (code) {
      case '"', '\\', '/' -> into.u8(code);
      case 'b' -> into.u8('\b');
      case 'f' -> into.u8('\f');
      case 'n' -> into.u8('\n');
      case 'r' -> into.u8('\r');
      case 't' -> into.u8('\t');
      case 'u' -> {
        unicode(into);
        return;
      }
      default -> throw unexpected("an escape that JSON has");
    }
    at++;
  }

  /** Decodes a Unicode escape. Rejects an unpaired surrogate, which has no UTF-8 encoding. */
  private void unicode(ByteWriter into) {
    char high = unit();
    if (!Character.isSurrogate(high)) {
      into.raw(Bytes.utf8(String.valueOf(high)));
      return;
    }
    boolean followed = Character.isHighSurrogate(high) && follows("\\u");
    if (followed) {
      at++;
    }
    char low = followed ? unit() : 0;
    if (!Character.isLowSurrogate(low)) {
      throw new MalformedJsonException("half a character");
    }
    into.raw(Bytes.utf8(Character.toString(Character.toCodePoint(high, low))));
  }

  /** Consumes a {@code u} and four hexadecimal digits, and returns their UTF-16 code unit. */
  private char unit() {
    int unit = 0;
    for (int i = 0; i < 4; i++) {
      at++;
      int digit = current() < 0x80 ? Character.digit(current(), 16) : -1;
      if (digit < 0) {
        throw unexpected("a hexadecimal digit");
      }
      unit = unit << 4 | digit;
    }
    at++;
    return (char) unit;
  }
}
