package io.raftwood.slot;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.level.Feature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/**
 * The slot rule, which places a name in a group. Rows are keyed by {@link Slot#of} under every
 * rule, so a change of the rule moves none.
 *
 * @param hashTags whether a name's hash tag is hashed, as in Redis Cluster, or always all of it
 * @param pins for each pinned database, the slot that places all its names
 */
public record SlotRule(boolean hashTags, Map<Integer, Integer> pins) {
  /** Why a request has no group while the rule changes. */
  public static final String CHANGING =
      "hash tags are being turned on or off, or a pin is being changed";

  /** hustdb's rule. */
  public static final SlotRule WHOLE_NAME = new SlotRule(false, Map.of());

  /** Hash tags, and no pins. */
  public static final SlotRule HASH_TAGS = new SlotRule(true, Map.of());

  /** The last database. */
  public static final int PINNABLE_MAX = 15;

  /** The number of a database that can be pinned. Database 0 shares hustdb's slots. */
  public static final Layout<Integer> PINNABLE =
      f -> f.count(database -> database, 1, PINNABLE_MAX);

  private static final Layout<Map.Entry<Integer, Integer>> PIN =
      f ->
          Map.entry(
              f.field(Map.Entry::getKey, PINNABLE),
              f.count(Map.Entry::getValue, 0, Slot.COUNT - 1));

  public static final Layout<Map<Integer, Integer>> PINS =
      f -> {
        Map<Integer, Integer> pins = new TreeMap<>();
        f.list(all -> List.copyOf(new TreeMap<>(all).entrySet()), PIN)
            .forEach(pin -> pins.put(pin.getKey(), pin.getValue()));
        return pins;
      };

  private static final int TAGGED = 1;
  private static final int PINNED = 2;

  /** Without pins it is one byte, which builds before {@link Feature#PINS} read too. */
  public static final Layout<SlotRule> LAYOUT =
      f -> {
        int flags =
            f.count(
                rule -> (rule.hashTags ? TAGGED : 0) | (rule.pins.isEmpty() ? 0 : PINNED),
                0,
                TAGGED | PINNED);
        return new SlotRule(
            (flags & TAGGED) != 0,
            (flags & PINNED) == 0 ? Map.of() : f.field(SlotRule::pins, PINS));
      };

  public SlotRule {
    pins = Map.copyOf(pins);
  }

  /**
   * The rule that gives the trees of {@code database} their slots. A tree's slot is part of its
   * number, so it cannot follow the cluster's switch for hash tags.
   */
  public static SlotRule ofTrees(int database) {
    return database == 0 ? WHOLE_NAME : HASH_TAGS;
  }

  /** The layout of the rule that follows this one: a flag, unless the pins change. */
  public Layout<SlotRule> nextLayout() {
    List<SlotRule> flagged = List.of(this, withHashTags(!hashTags));
    int other = flagged.size();
    return f -> {
      int choice =
          f.count(next -> flagged.contains(next) ? flagged.indexOf(next) : other, 0, other);
      return choice == other ? LAYOUT.fields(f) : flagged.get(choice);
    };
  }

  public SlotRule withHashTags(boolean on) {
    return new SlotRule(on, pins);
  }

  /** Pins {@code database} to {@code slot}, or moves its pin there. */
  public SlotRule withPin(int database, int slot) {
    return withPins(Map.of(database, slot), Set.of());
  }

  public SlotRule withoutPin(int database) {
    return withPins(Map.of(), Set.of(database));
  }

  /** Adds or moves the pins {@code pinned}, and removes those of {@code unpinned}. */
  public SlotRule withPins(Map<Integer, Integer> pinned, Set<Integer> unpinned) {
    Map<Integer, Integer> next = new TreeMap<>(pins);
    next.putAll(pinned);
    next.keySet().removeAll(unpinned);
    return new SlotRule(hashTags, next);
  }

  /** The slot to which {@code database} is pinned. */
  public OptionalInt pinOf(int database) {
    Integer slot = pins.get(database);
    return slot == null ? OptionalInt.empty() : OptionalInt.of(slot);
  }

  /** The rule for a view of {@code database}, in which that takes the place of database 0. */
  public SlotRule in(int database) {
    Integer slot = pins.get(database);
    if (slot == null) {
      return hashTags ? HASH_TAGS : WHOLE_NAME;
    }
    return new SlotRule(false, Map.of(0, slot));
  }

  /**
   * Whether {@code next} can take a name of {@code database} from {@code slots}, or give them one.
   */
  public boolean differsFrom(SlotRule next, int database, SlotRange slots) {
    Integer before = pins.get(database);
    Integer after = next.pins.get(database);
    return before != null && after != null
        ? slots.contains(before) != slots.contains(after)
        : !in(database).equals(next.in(database));
  }

  /** The slot of all names, if this is the rule {@link #in} a pinned database. */
  public OptionalInt pin() {
    return pinOf(0);
  }

  /** The slot that places what has the fixed {@code slot}, as a tree has, unless it is pinned. */
  public int placement(int slot) {
    return pin().orElse(slot);
  }

  /** The slot that places the key or table {@code name}. */
  public int slotOf(Bytes name) {
    return slotOf(0, name);
  }

  /** The slot that places the key {@code name} of {@code database}. */
  public int slotOf(int database, Bytes name) {
    Integer slot = pins.get(database);
    return slot == null ? Slot.of(tagOf(name).orElse(name)) : slot;
  }

  /** The text between the first opening brace and the next closing one, unless it is empty. */
  public Optional<Bytes> tagOf(Bytes name) {
    if (!hashTags) {
      return Optional.empty();
    }
    int start = indexOf('{', name, 0) + 1;
    int end = indexOf('}', name, start);
    return end > start && end < name.length()
        ? Optional.of(name.slice(start, end))
        : Optional.empty();
  }

  private static int indexOf(char wanted, Bytes name, int from) {
    int at = from;
    while (at < name.length() && name.at(at) != wanted) {
      at++;
    }
    return at;
  }
}
