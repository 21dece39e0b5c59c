package io.raftwood.cluster.command;

import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.CacheVoter;
import io.raftwood.cluster.ClusterFields;
import java.util.List;

/** A command that changes the {@link CacheRoster}. */
public sealed interface CacheRosterCommand extends ClusterCommand {
  /**
   * Registers a node's cache incarnation: its first, or a new one after the cache directory was
   * emptied (a reboot), which retires the previous one for good. Repeating it changes nothing.
   *
   * @param name the node's name
   * @param incarnation the node's incarnation
   * @param memory the cache incarnation, 32 lower-case hexadecimal digits
   */
  record RegisterCache(String name, String incarnation, String memory)
      implements CacheRosterCommand {
    public RegisterCache {
      ClusterFields.checkName(name);
      ClusterFields.checkIncarnation(incarnation);
      ClusterFields.checkIncarnation(memory);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.registerCache(this);
    }
  }

  /**
   * Begins the next epoch of a cache group, empty, because the content is lost: refused while a
   * quorum of its voters is intact.
   *
   * @param group the name of the present epoch
   * @param stuck whether the proposer has seen that all intact voters are up but cannot elect a
   *     leader: then it is enough that the content may be lost ({@link CacheRoster#doubtful})
   */
  record BeginCacheEpoch(String group, boolean stuck) implements CacheRosterCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.beginCacheEpoch(this);
    }
  }

  /**
   * Records the voters of a cache group.
   *
   * @param group the name of the present epoch
   * @param voters at least one
   * @param settled whether this configuration is in force; else it is about to be requested
   */
  record RecordCacheVoters(String group, List<CacheVoter> voters, boolean settled)
      implements CacheRosterCommand {
    public RecordCacheVoters {
      voters = List.copyOf(voters);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.seatCacheVoters(this);
    }
  }
}
