package io.raftwood.cluster.machine;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ClusterResult.UserRefusal;
import io.raftwood.cluster.command.UsersCommand;
import io.raftwood.cluster.command.UsersCommand.UserRule;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserChange;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.cluster.user.Users;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.level.Feature;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Applies the user commands. Apply thread only; deterministic. */
final class UserDecisions {
  private final ClusterState state;
  private final long revision;
  private final int level;

  UserDecisions(ClusterState state, long revision, int level) {
    this.state = state;
    this.revision = revision;
    this.level = level;
  }

  ClusterResult put(UsersCommand.PutUser command) {
    Users users = state.users();
    Optional<UserRecord> present = users.find(command.name());
    Optional<UserRefusal> objection = objection(users, present, command);
    if (objection.isPresent()) {
      return new ClusterResult.UserRefused(objection.get());
    }
    boolean keepsRoles = command.rule() == UserRule.PASSWORD || command.rule() == UserRule.ROTATE;
    return write(
        new UserRecord(
            command.name(),
            keepsRoles ? present.orElseThrow().roles() : command.roles(),
            command
                .databases()
                .or(() -> present.map(UserRecord::databases))
                .orElse(DatabaseSet.ALL),
            atLevel(command.channels())
                .or(() -> present.map(UserRecord::channels))
                .orElse(ChannelSet.ALL),
            command.password(),
            present.flatMap(user -> oldPassword(user, command)),
            present
                .map(UserRecord::created)
                .orElse(Feature.USER_CHANGES.isEnabledAt(level) ? revision : 0),
            revision));
  }

  /** A replica of an earlier build takes a grant of all channels for the default. */
  private Optional<ChannelSet> atLevel(Optional<ChannelSet> channels) {
    return channels.map(
        set -> set.isAll() && !Feature.PRIVATE_MESSAGES.isEnabledAt(level) ? ChannelSet.ALL : set);
  }

  /** Only a rotation leaves two passwords, and repeating it changes nothing. */
  private static Optional<PasswordHash> oldPassword(UserRecord user, UsersCommand.PutUser command) {
    if (command.rule() != UserRule.ROTATE) {
      return Optional.empty();
    }
    return command.password().equals(user.password())
        ? user.oldPassword()
        : Optional.of(user.password());
  }

  private ClusterResult write(UserRecord written) {
    if ((written.may(Role.ADMIN) || written.may(Role.BACKUP))
        && !(written.databases().isAll() && written.channels().isAll())) {
      return new ClusterResult.UserRefused(UserRefusal.CONFINED_ADMIN);
    }
    List<UserRecord> others = without(state.users(), written.name());
    if (noAdmin(others) && !written.may(Role.ADMIN)) {
      return new ClusterResult.UserRefused(UserRefusal.LAST_ADMIN);
    }
    others.add(written);
    return store(others, state.users().removed());
  }

  private static Optional<UserRefusal> objection(
      Users users, Optional<UserRecord> present, UsersCommand.PutUser command) {
    Optional<UserRefusal> unmet = unmetRule(users, present, command);
    if (unmet.isPresent()) {
      return unmet;
    }
    if (users.list().isEmpty() && !command.roles().contains(Role.ADMIN)) {
      return Optional.of(UserRefusal.FIRST_NOT_ADMIN);
    }
    boolean full = present.isEmpty() && users.list().size() >= Users.COUNT_MAX;
    return full ? Optional.of(UserRefusal.TOO_MANY) : Optional.empty();
  }

  private static Optional<UserRefusal> unmetRule(
      Users users, Optional<UserRecord> present, UsersCommand.PutUser command) {
    return switch (command.rule()) {
      case FIRST -> users.list().stream().findFirst().map(user -> UserRefusal.NOT_FIRST);
      case NEW -> present.map(user -> UserRefusal.EXISTS);
      case PASSWORD -> present.isEmpty() ? Optional.of(UserRefusal.ABSENT) : Optional.empty();
      case ROTATE ->
          present.isEmpty()
              ? Optional.of(UserRefusal.ABSENT)
              : present
                  .filter(user -> !user.password().equals(command.password()))
                  .flatMap(UserRecord::oldPassword)
                  .map(old -> UserRefusal.HAS_OLD_PASSWORD);
      case ANY -> Optional.empty();
    };
  }

  ClusterResult change(UsersCommand.ChangeUser command) {
    UserChange asked = command.change();
    UserChange change =
        new UserChange(
            asked.roles(), asked.databases(), atLevel(asked.channels()), asked.dropsOldPassword());
    return state
        .users()
        .find(command.name())
        .map(user -> write(change.appliedTo(user, revision)))
        .orElse(new ClusterResult.UserRefused(UserRefusal.ABSENT));
  }

  ClusterResult remove(UsersCommand.RemoveUser command) {
    Users users = state.users();
    if (users.find(command.name()).isEmpty()) {
      return new ClusterResult.UserRefused(UserRefusal.ABSENT);
    }
    List<UserRecord> others = without(users, command.name());
    if (noAdmin(others)) {
      return new ClusterResult.UserRefused(UserRefusal.LAST_ADMIN);
    }
    List<String> removed = new ArrayList<>(users.removed());
    if (Feature.REMOVED_USERS.isEnabledAt(level) && !users.mayHaveRemoved(command.name())) {
      removed.add(command.name());
    }
    return store(others, removed);
  }

  private static boolean noAdmin(List<UserRecord> users) {
    return users.stream().noneMatch(user -> user.may(Role.ADMIN));
  }

  private static List<UserRecord> without(Users users, String name) {
    List<UserRecord> others = new ArrayList<>(users.list());
    others.removeIf(user -> user.name().equals(name));
    return others;
  }

  private ClusterResult store(List<UserRecord> users, List<String> removed) {
    users.sort(Comparator.comparing(UserRecord::name));
    state.store(new Users(revision, users, removed, true));
    // The users are no part of the map, whose epoch stays.
    return new ClusterResult.Accepted(state.map().map(ClusterMap::epoch).orElse(0L), true);
  }
}
