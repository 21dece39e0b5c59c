package io.raftwood.redis.machine.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredView;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.script.Library;
import io.raftwood.redis.script.LibraryFunction;
import io.raftwood.redis.script.Script;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The libraries of functions in a group's rows. They lie beside the scripts, so flushes and
 * eviction spare them, and both halves of a split keep them.
 */
record StoredLibraries(StorageView view) {
  private static final int FORMAT = 1;
  private static final long STEPS_PER_FUNCTION = 32;
  private static final Bytes TOTALS = StoredScripts.section(6);
  private static final Bytes LIBRARIES = StoredScripts.section(7);
  private static final Bytes TEXTS = StoredScripts.section(8);
  private static final Bytes FUNCTIONS = StoredScripts.section(9);
  private static final Layout<Library> LIBRARY = Layout.inFormat(FORMAT, Library.LAYOUT);

  /**
   * The sums over all libraries.
   *
   * @param version orders the states of the libraries; equal in groups that have the same
   */
  record Totals(long version, long libraries, long functions, long weight, long compiledBytes) {
    private static final Layout<Totals> LAYOUT =
        Layout.inFormat(
            FORMAT,
            f ->
                new Totals(
                    f.varint(Totals::version),
                    f.varint(Totals::libraries),
                    f.varint(Totals::functions),
                    f.varint(Totals::weight),
                    f.varint(Totals::compiledBytes)));

    private Totals plus(int sign, Library library) {
      return new Totals(
          version,
          libraries + sign,
          functions + (long) sign * library.functions().size(),
          weight + sign * library.weight(),
          compiledBytes + sign * library.compiledBytes());
    }

    private Totals at(long next) {
      return new Totals(next, libraries, functions, weight, compiledBytes);
    }
  }

  /** What a call needs to know of a function, and of its library. */
  record Callee(String name, boolean readOnly, String library, Bytes sha, int textBytes) {
    private static final Layout<Callee> LAYOUT =
        Layout.inFormat(
            FORMAT,
            f ->
                new Callee(
                    f.text(Callee::name),
                    f.flag(Callee::readOnly),
                    f.text(Callee::library),
                    f.sized(Callee::sha),
                    f.count(Callee::textBytes, 0, Script.MAX_BYTES)));
  }

  /** A library with its text. */
  record Loaded(Library library, Bytes text) {
    static final Layout<Loaded> LAYOUT =
        f -> new Loaded(f.field(Loaded::library, Library.LAYOUT), f.sized(Loaded::text));
  }

  /** Those that {@code context} sees, in whichever database it is. */
  static StoredLibraries of(CommandContext context) {
    return new StoredLibraries(context.found(0).context().view());
  }

  Totals totals() {
    return view.get(TOTALS).map(Totals.LAYOUT::decode).orElse(new Totals(0, 0, 0, 0, 0));
  }

  Optional<Library> find(String name) {
    return view.get(key(LIBRARIES, name)).map(this::library);
  }

  Optional<Callee> callee(String name) {
    return view.get(functionKey(name)).map(Callee.LAYOUT::decode);
  }

  /** In the order of their names. */
  List<Library> all() {
    List<Library> all = new ArrayList<>();
    try (StorageCursor rows = view.scan(KeyRange.prefix(LIBRARIES))) {
      while (rows.next()) {
        all.add(library(rows.value()));
      }
    }
    return all;
  }

  /** A function has few bytes in the row, and takes far longer to decode than they cost. */
  private Library library(Bytes row) {
    Library library = LIBRARY.decode(row);
    if (view instanceof MeteredView metered) {
      metered.account().steps(STEPS_PER_FUNCTION * library.functions().size());
    }
    return library;
  }

  List<String> names() {
    return all().stream().map(Library::name).toList();
  }

  Bytes text(String library) {
    return view.get(key(TEXTS, library)).orElseThrow().slice(1);
  }

  /** Like {@link #text}, but free of charge: only a replica that has not compiled it asks. */
  Bytes peekText(String library) {
    return view.peek(key(TEXTS, library)).orElseThrow().slice(1);
  }

  /**
   * Removes libraries, and adds others in the place of those of their names. That gets a new
   * version, which follows the clock: a first group that was recovered from an outdated replica
   * must not use one for the second time.
   *
   * @throws RefusedException before any change
   */
  static void change(ApplyContext context, Collection<String> removed, List<Loaded> added) {
    StoredLibraries stored = new StoredLibraries(context.batch());
    Set<String> gone = new TreeSet<>(removed);
    List<Loaded> differing = new ArrayList<>();
    for (Loaded one : added) {
      if (stored.find(one.library.name()).equals(Optional.of(one.library))) {
        gone.remove(one.library.name());
      } else {
        differing.add(one);
      }
    }
    if (!gone.isEmpty() || !differing.isEmpty()) {
      write(context, gone, differing, Math.max(stored.totals().version + 1, context.clockMillis()));
    }
  }

  /** Like {@link #change}, with the {@code version} that another group has given it. */
  static void write(
      ApplyContext context, Collection<String> removed, List<Loaded> added, long version) {
    StorageBatch batch = context.batch();
    StoredLibraries stored = new StoredLibraries(batch);
    Set<String> names = new TreeSet<>(removed);
    added.forEach(one -> names.add(one.library.name()));
    List<Library> old = names.stream().flatMap(name -> stored.find(name).stream()).toList();
    stored.requireFreeNames(names, added);
    Totals totals = stored.totals().at(version);
    for (Library library : old) {
      totals = totals.plus(-1, library);
    }
    for (Loaded one : added) {
      totals = totals.plus(1, one.library);
    }
    if (totals.weight > Library.TOTAL_BYTES_MAX) {
      throw new RefusedException(Library.TOO_LARGE);
    }
    old.forEach(library -> remove(batch, library));
    for (Loaded one : added) {
      context.budget().take(one.library.weight());
      put(batch, one.library, one.text);
    }
    batch.put(TOTALS, Totals.LAYOUT.encode(totals));
  }

  private void requireFreeNames(Set<String> leaving, List<Loaded> added) {
    Set<String> taken = new HashSet<>();
    for (Loaded one : added) {
      for (LibraryFunction function : one.library.functions()) {
        if (!taken.add(LibraryFunction.folded(function.name()))
            || callee(function.name()).filter(was -> !leaving.contains(was.library)).isPresent()) {
          throw new RefusedException(
              RedisReply.Error.of("Function " + function.name() + " already exists"));
        }
      }
    }
  }

  private static void remove(StorageBatch batch, Library library) {
    batch.delete(key(LIBRARIES, library.name()));
    batch.delete(key(TEXTS, library.name()));
    library.functions().forEach(function -> batch.delete(functionKey(function.name())));
  }

  private static void put(StorageBatch batch, Library library, Bytes text) {
    batch.put(key(LIBRARIES, library.name()), LIBRARY.encode(library));
    batch.put(key(TEXTS, library.name()), Bytes.of(FORMAT).concat(text));
    for (LibraryFunction function : library.functions()) {
      Callee callee =
          new Callee(
              function.name(), function.isReadOnly(), library.name(), library.sha(), text.length());
      batch.put(functionKey(function.name()), Callee.LAYOUT.encode(callee));
    }
  }

  private static Bytes functionKey(String name) {
    return key(FUNCTIONS, LibraryFunction.folded(name));
  }

  private static Bytes key(Bytes section, String name) {
    return section.concat(Bytes.utf8(name));
  }
}
