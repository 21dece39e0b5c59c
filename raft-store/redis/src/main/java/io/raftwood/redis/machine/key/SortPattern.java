package io.raftwood.redis.machine.key;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.object.FoundKey;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.machine.command.CommandContext;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A pattern of {@code SORT}'s {@code BY} or {@code GET}: {@code #} is the member itself, {@code
 * prefix*suffix} a string, and {@code prefix*suffix->field} a field of a hash.
 *
 * @param star the index of the first {@code *}; negative if there is none
 * @param keyEnd where the name of the key ends
 * @param field what follows the arrow; no bytes if the pattern names a string
 */
record SortPattern(Bytes text, int star, int keyEnd, Bytes field) {
  private static final Bytes MEMBER = Bytes.of('#');
  private static final String ARROW = "->";

  static SortPattern of(Bytes text) {
    String characters = new String(text.unsafeArray(), StandardCharsets.ISO_8859_1);
    int star = characters.indexOf('*');
    int arrow = characters.indexOf(ARROW, star + 1);
    boolean hasField = arrow >= 0 && arrow + ARROW.length() < text.length();
    return hasField
        ? new SortPattern(text, star, arrow, text.slice(arrow + ARROW.length()))
        : new SortPattern(text, star, text.length(), Bytes.EMPTY);
  }

  boolean namesKeys() {
    return star >= 0;
  }

  /** The pattern's value for {@code member}; empty also for a key of another type. */
  Optional<Bytes> lookUp(CommandContext context, Bytes member) {
    if (!namesKeys()) {
      return text.equals(MEMBER) ? Optional.of(member) : Optional.empty();
    }
    int keyLength = keyEnd - 1 + member.length();
    if (keyLength == 0
        || keyLength > KvLimits.KEY_BYTES_MAX
        || field.length() > KvLimits.ELEMENT_BYTES_MAX) {
      return Optional.empty();
    }
    Bytes key = text.slice(0, star).concat(member).concat(text.slice(star + 1, keyEnd));
    context.requireInGroup(key);
    if (field.isEmpty()) {
      return context.found().find(key).key().map(FoundKey::value);
    }
    return context
        .found()
        .findWithoutValue(key)
        .object()
        .filter(object -> object.type() == ObjectType.HASH)
        .flatMap(hash -> hash.get(field));
  }
}
