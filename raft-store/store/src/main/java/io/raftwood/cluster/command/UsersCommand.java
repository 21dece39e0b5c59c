package io.raftwood.cluster.command;

import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserChange;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import java.util.Optional;
import java.util.Set;

/** A command that changes the users. */
public sealed interface UsersCommand extends ClusterCommand {
  /**
   * Creates a user, or changes one. Refused with {@link ClusterResult.UserRefused} when {@code
   * rule} does not hold.
   *
   * @param rule the precondition
   * @param name the user's name
   * @param roles what the user may do; ignored by the rules that change only the password
   * @param password hashed by the proposer, who also drew the salt
   * @param databases empty to keep the present ones; a new user then gets all. So for channels
   */
  record PutUser(
      UserRule rule,
      String name,
      Set<Role> roles,
      PasswordHash password,
      Optional<DatabaseSet> databases,
      Optional<ChannelSet> channels)
      implements UsersCommand {
    public PutUser {
      UserRecord.checkName(name);
      roles = UserRecord.checkedRoles(roles);
      databases.ifPresent(UserRecord::checkDatabases);
    }

    /** A command that names no databases or channels. */
    public PutUser(UserRule rule, String name, Set<Role> roles, PasswordHash password) {
      this(rule, name, roles, password, Optional.empty(), Optional.empty());
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.putUser(this);
    }
  }

  /** Changes an existing user. */
  record ChangeUser(String name, UserChange change) implements UsersCommand {
    public ChangeUser {
      UserRecord.checkName(name);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.changeUser(this);
    }
  }

  /** The precondition for writing a user. */
  enum UserRule {
    /** There is no user of that name. */
    NEW,
    /** There is no user at all. */
    FIRST,
    /** The user exists, and only the password changes. */
    PASSWORD,
    /** No precondition: an existing user is overwritten. */
    ANY,
    /** As {@link #PASSWORD}, but the present one stays valid. There is no old one yet. */
    ROTATE
  }

  /** Removes a user; refused for the last one with {@link Role#ADMIN}. */
  record RemoveUser(String name) implements UsersCommand {
    public RemoveUser {
      UserRecord.checkName(name);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.removeUser(this);
    }
  }
}
