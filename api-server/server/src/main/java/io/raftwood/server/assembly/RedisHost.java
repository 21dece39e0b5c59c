package io.raftwood.server.assembly;

import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.routing.RequestRouter;
import io.raftwood.watch.EventFeed;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The node that a {@link RedisService} runs on.
 *
 * @param life tells this start of the node from its earlier ones
 * @param replicas those that run here, by the name of their group
 * @param mayLackPins whether the cluster may have pins that this node has not read yet
 */
public record RedisHost(
    String name,
    LongSupplier life,
    ClusterDirectory cluster,
    StatusBoard board,
    Function<String, Optional<JRaftGroup>> replicas,
    RequestRouter router,
    PeerTransport transport,
    EventFeed events,
    ScheduledExecutorService timer,
    BooleanSupplier mayLackPins) {}
