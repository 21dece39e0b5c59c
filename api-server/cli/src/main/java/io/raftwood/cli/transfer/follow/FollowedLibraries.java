package io.raftwood.cli.transfer.follow;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.transfer.cluster.LibraryImport;
import io.raftwood.cli.transfer.follow.changes.ClusterCalls;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.rdb.DumpPayload;
import io.raftwood.redis.script.Library;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.RespCodec;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The libraries of {@code import --follow}. It replaces and removes only those that it has brought,
 * since others may belong to applications in other databases. Methods throw {@link
 * CommandFailedException}, and may then be called again. Not thread-safe.
 *
 * @param wanted false if the import selects keys
 */
record FollowedLibraries(
    ClusterCalls cluster, FollowState state, boolean wanted, FollowWarnings warnings) {
  private static final int NAME_AT = 1;
  private static final int TEXT_AT = 7;

  /** Takes those of the snapshot. */
  void copy(List<Bytes> texts) {
    if (!texts.isEmpty() && isFollowed()) {
      bring(texts);
    }
  }

  /** Applies the {@code FUNCTION} commands of the change that ends at the offset {@code end}. */
  void apply(List<List<Bytes>> commands, long end) {
    if (end > state.librariesOffset() && isFollowed()) {
      commands.forEach(this::apply);
      state.librariesAt(end);
    }
  }

  private boolean isFollowed() {
    if (!wanted) {
      warnings.add(LibraryImport.SELECTED);
    }
    return wanted;
  }

  private void apply(List<Bytes> command) {
    Bytes last = command.getLast();
    switch (Arguments.lower(command.get(1))) {
      case "load" -> bring(List.of(last));
      case "delete" -> remove(name -> name.equals(last.toUtf8()));
      case "flush" -> removeAll();
      case "restore" -> restore(command.get(2), Arguments.lower(last).equals("flush"));
      default ->
          warnings.addGap("FUNCTION " + Arguments.shown(command.get(1)) + " is not followed");
    }
  }

  private void restore(Bytes payload, boolean flushes) {
    try {
      List<Bytes> texts = DumpPayload.libraries(payload, bytes -> {});
      List<String> names = texts.stream().map(LibraryImport::name).toList();
      remove(name -> flushes && !names.contains(name));
      bring(texts);
    } catch (RedisSyntaxException e) {
      warnings.addGap("FUNCTION RESTORE is not followed: " + e.reply().message());
    }
  }

  /** Tries twice: a function may have moved from a library that comes later. */
  private void bring(List<Bytes> texts) {
    for (Bytes text : texts.stream().filter(one -> load(one).isPresent()).toList()) {
      load(text).ifPresent(why -> warnings.addGap(LibraryImport.leftOut(text, why)));
    }
  }

  /** Returns why the cluster has no library of that name afterwards. */
  private Optional<String> load(Bytes text) {
    String name = LibraryImport.name(text);
    boolean brought = state.libraries().contains(name);
    try {
      Optional<Bytes> foreign = brought ? Optional.empty() : find(name);
      if (foreign.isPresent()) {
        foreign
            .filter(other -> !other.equals(text))
            .ifPresent(
                other -> warnings.add(LibraryImport.leftOut(text, "the cluster has its own")));
        return Optional.empty();
      }
      // Noted first, so that no interruption makes it look like the cluster's own.
      state.noteLibrary(name, true);
      ask("function", "load", "replace", text);
      return Optional.empty();
    } catch (CommandFailedException e) {
      if (ClusterCalls.isTransient(e)) {
        throw e;
      }
      state.noteLibrary(name, brought);
      return Optional.of(e.reason());
    }
  }

  private Optional<Bytes> find(String name) {
    RedisReply wanted = new RedisReply.Bulk(Bytes.utf8(name));
    RedisReply all = ask("function", "list", "libraryname", name, "withcode");
    return ((RedisReply.Array) all)
        .replies().stream()
            .map(library -> ((RedisReply.Array) library).replies())
            .filter(fields -> fields.get(NAME_AT).equals(wanted))
            .map(fields -> ((RedisReply.Bulk) fields.get(TEXT_AT)).value())
            .findFirst();
  }

  void removeAll() {
    remove(name -> true);
  }

  private void remove(Predicate<String> which) {
    for (String name : state.libraries().stream().filter(which).toList()) {
      try {
        ask("function", "delete", name);
      } catch (CommandFailedException e) {
        if (!e.reason().endsWith(Library.NOT_FOUND.message())) {
          throw e;
        }
      }
      state.noteLibrary(name, false);
    }
  }

  private RedisReply ask(Object... command) {
    return cluster.run(0, List.of(RespCodec.command(command))).get(0);
  }
}
