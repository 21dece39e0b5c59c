package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.backup.BackupViews;
import io.raftwood.backup.WriteHolds;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Target;
import io.raftwood.client.transport.ParallelRequests;
import io.raftwood.client.transport.Retry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The open views of a backup or export: all groups at one moment, on every voter, so that reading
 * can fail over. The views are renewed until it is closed. Not thread-safe.
 *
 * <p>All nodes first hold writes back and report their revisions. Then they open views, each at a
 * read index. A view that still has the reported revision shows its group as it was between the two
 * steps. So the hold only makes success likely: correctness depends neither on its duration nor on
 * which node leads.
 */
final class OpenBackup implements AutoCloseable {
  /** The limit of the hold at each attempt. It is released as soon as the views are open. */
  private static final List<Duration> HOLDS =
      Stream.of(4, 4, 2, 1, 1, 1).map(WriteHolds.LONGEST::dividedBy).toList();

  private static final Duration RENEWAL = BackupViews.IDLE_MAX.dividedBy(6);

  private final CommandSession session;
  private final ClusterSummary cluster;
  private final String id = UUID.randomUUID().toString().replace("-", "");
  private final Set<String> endpoints;
  private final ScheduledExecutorService renewals = Executors.newSingleThreadScheduledExecutor();

  /** The open views by group, then by endpoint. */
  private final Map<String, Map<String, JSONObject>> views = new HashMap<>();

  OpenBackup(CommandSession session, ClusterSummary cluster) {
    this.session = session;
    this.cluster = cluster;
    endpoints = cluster.groups().stream().flatMap(this::voters).collect(Collectors.toSet());
  }

  /**
   * Opens a view of each group on at least one node.
   *
   * @throws ViewsLostException if a group has no view on the nodes that were its voters
   */
  void open() {
    var unused =
        renewals.scheduleWithFixedDelay(
            this::renew, RENEWAL.toSeconds(), RENEWAL.toSeconds(), TimeUnit.SECONDS);
    for (Duration hold : HOLDS) {
      List<ApiResponse> responses = renew();
      requireAdmission(successes(responses).map(ApiResponse::endpoint).toList());
      attempt(responses.stream().map(ApiResponse::endpoint).toList(), hold);
      if (missing().isEmpty()) {
        return;
      }
      // Lets the held writes drain before the next attempt.
      TransferProgress.pause(hold.toNanos());
    }
    throw new ViewsLostException(
        "no node opened a view of "
            + String.join(", ", missing())
            + " while writes were held back");
  }

  private List<ApiResponse> renew() {
    return session.sendToEach(endpoints, RENEWAL, node -> request("renew"));
  }

  /** Fails with a node's own error before any write is held for a backup that cannot succeed. */
  private void requireAdmission(List<String> admitted) {
    cluster.groups().stream()
        .filter(group -> voters(group).noneMatch(admitted::contains))
        .flatMap(group -> voters(group).limit(1))
        .forEach(node -> session.sendTo(node, request("renew")));
  }

  private void attempt(List<String> nodes, Duration hold) {
    Duration wait = hold.plus(ParallelRequests.PATIENCE);
    ApiRequest holding = request("hold").with("millis", hold.toMillis());
    ApiRequest opening = request("open").with("millis", hold.toMillis());
    List<ApiResponse> held = session.sendToEach(nodes, wait, node -> holding);
    List<ApiResponse> opened =
        session.sendToEach(nodes, wait, node -> opening.with("groups", groupsOn(node)));
    session.sendToEach(nodes, wait, node -> request("release"));

    List<JSONObject> revisions =
        successes(held).map(response -> JSON.parseObject(response.text())).toList();
    views.clear();
    for (ApiResponse response : successes(opened).toList()) {
      for (JSONObject view : JSON.parseArray(response.text()).toList(JSONObject.class)) {
        String group = view.getString("group");
        if (revisions.stream()
            .anyMatch(told -> view.getLong("revision").equals(told.getLong(group)))) {
          viewsOf(group).put(response.endpoint(), view);
        }
      }
    }
  }

  private List<String> missing() {
    return cluster.groups().stream()
        .map(ClusterSummary.Group::name)
        .filter(group -> viewsOf(group).isEmpty())
        .toList();
  }

  /** The metadata of the views of {@code group}, by endpoint. */
  Map<String, JSONObject> viewsOf(String group) {
    return views.computeIfAbsent(group, none -> new HashMap<>());
  }

  /** Closes the views of a group that has been read. */
  void end(String group) {
    Map<String, JSONObject> read = viewsOf(group);
    end(read.keySet(), node -> read.get(node).getString("view"));
  }

  private void end(Set<String> nodes, UnaryOperator<String> view) {
    session.sendToEach(
        nodes, ParallelRequests.PATIENCE, node -> request("end").with("view", view.apply(node)));
  }

  private Stream<String> voters(ClusterSummary.Group group) {
    return group.voting().stream().map(cluster.addresses()::get);
  }

  private String groupsOn(String endpoint) {
    return cluster.groups().stream()
        .filter(group -> voters(group).anyMatch(endpoint::equals))
        .map(ClusterSummary.Group::name)
        .collect(Collectors.joining(","));
  }

  private ApiRequest request(String call) {
    return ApiRequest.post("/admin/backup/" + call, Target.CLUSTER, Retry.SEQUENTIAL)
        .with("backup", id);
  }

  private static Stream<ApiResponse> successes(List<ApiResponse> responses) {
    return responses.stream()
        .filter(response -> response.status() == 200 && response.error().isEmpty());
  }

  @Override
  public void close() {
    renewals.shutdownNow();
    end(endpoints, node -> id);
  }
}
