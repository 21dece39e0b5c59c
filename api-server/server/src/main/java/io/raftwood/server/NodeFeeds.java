package io.raftwood.server;

import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.apply.ChangeSource;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.server.route.ReportedHosts;
import io.raftwood.watch.ChangeHosts;
import io.raftwood.watch.ChangeService;
import io.raftwood.watch.EventFeed;
import io.raftwood.watch.NodeChanges;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * The change feeds of all groups on this node; other nodes fetch from its replicas.
 *
 * @param records changes of records
 * @param objects messages and events of Redis keys
 */
record NodeFeeds(NodeChanges records, NodeChanges objects) implements AutoCloseable {
  static NodeFeeds start(
      ServerConfig config,
      ClusterDirectory cluster,
      StatusBoard board,
      JRaftRuntime runtime,
      ReplicaHost replicas,
      Executor longQueries) {
    ChangeHosts hosts =
        new ReportedHosts(
            config.node().name(),
            cluster,
            board,
            group -> replicas.replica(group).filter(JRaftGroup::leads).isPresent());
    Function<String, Optional<ChangeSource>> records =
        group -> replicas.replica(group).map(ChangeSource.class::cast);
    Function<String, Optional<ChangeSource>> events =
        group -> replicas.replica(group).map(JRaftGroup::events);
    runtime.serve(PeerMessageKind.CHANGES, new ChangeService(records, longQueries));
    runtime.serve(PeerMessageKind.EVENTS, new ChangeService(events, longQueries));
    NodeFeeds feeds =
        new NodeFeeds(
            new NodeChanges(
                hosts, cluster::map, records, runtime.transport(), config.watch().memory()),
            NodeChanges.ofEvents(
                hosts, cluster::map, events, runtime.transport(), replicas.eventBudget()));
    cluster.onChange(map -> feeds.records.mapChanged());
    cluster.onChange(map -> feeds.objects.mapChanged());
    return feeds;
  }

  EventFeed events() {
    return EventFeed.of(objects);
  }

  @Override
  public void close() {
    records.close();
    objects.close();
  }
}
