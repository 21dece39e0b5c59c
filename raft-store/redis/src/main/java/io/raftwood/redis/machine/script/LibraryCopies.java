package io.raftwood.redis.machine.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.level.Feature;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.script.StoredLibraries.Loaded;
import io.raftwood.redis.script.Library;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The internal commands by which a group gets the libraries of another. It takes all of a newer
 * state at once, and compiles nothing, so no limit stops what the first group has accepted.
 */
public final class LibraryCopies {
  public static final List<CommandSpec> ALL =
      Stream.of(
              CommandSpec.internal(InternalCommand.LIBRARY_VERSION, false, LibraryCopies::version),
              CommandSpec.internal(InternalCommand.LIBRARY_STOCK, false, LibraryCopies::stock),
              CommandSpec.internal(InternalCommand.LIBRARY_FETCH, false, LibraryCopies::fetch),
              CommandSpec.internal(InternalCommand.LIBRARY_ADOPT, true, LibraryCopies::adopt))
          .map(spec -> spec.since(Feature.FUNCTIONS.level()))
          .toList();

  /**
   * A group's libraries.
   *
   * @param named the SHA-1 of each that is not {@code carried}
   */
  private record State(long version, List<Bytes> named, List<Loaded> carried) {
    static final Layout<State> LAYOUT =
        f ->
            new State(
                f.varint(State::version),
                f.list(State::named, Layout.sized(1, Integer.MAX_VALUE)),
                f.list(State::carried, Loaded.LAYOUT));

    RedisReply reply() {
      return new RedisReply.Bulk(LAYOUT.encode(this));
    }
  }

  private LibraryCopies() {}

  private static RedisReply version(CommandContext context, Bytes nothing) {
    return new RedisReply.Number(StoredLibraries.of(context).totals().version());
  }

  private static RedisReply stock(CommandContext context, Bytes nothing) {
    StoredLibraries stored = StoredLibraries.of(context);
    List<Bytes> shas = stored.all().stream().map(Library::sha).toList();
    return new State(stored.totals().version(), shas, List.of()).reply();
  }

  private static RedisReply fetch(CommandContext context, Bytes stock) {
    State other = State.LAYOUT.decode(stock);
    StoredLibraries stored = StoredLibraries.of(context);
    long version = stored.totals().version();
    if (version <= other.version) {
      return RedisReply.NIL;
    }
    Set<Bytes> known = new HashSet<>(other.named);
    List<Bytes> named = new ArrayList<>();
    List<Loaded> carried = new ArrayList<>();
    for (Library library : stored.all()) {
      if (known.contains(library.sha())) {
        named.add(library.sha());
      } else {
        carried.add(new Loaded(library, stored.text(library.name())));
      }
    }
    return new State(version, named, carried).reply();
  }

  private static RedisReply adopt(CommandContext context, Bytes fetched) {
    State next = State.LAYOUT.decode(fetched);
    StoredLibraries stored = StoredLibraries.of(context);
    if (next.version <= stored.totals().version()) {
      return RedisReply.OK;
    }
    Set<Bytes> missing = new HashSet<>(next.named);
    List<String> removed = new ArrayList<>();
    for (Library library : stored.all()) {
      if (!missing.remove(library.sha())) {
        removed.add(library.name());
      }
    }
    if (!missing.isEmpty()) {
      return RedisReply.NIL;
    }
    StoredLibraries.write(context.stored(0).context(), removed, next.carried, next.version);
    return RedisReply.OK;
  }
}
