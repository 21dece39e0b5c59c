package io.raftwood.server.http.admin;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.Alarm;
import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.ClusterHealth;
import io.raftwood.admin.HealthCheck;
import io.raftwood.admin.HealthCheck.Probe;
import io.raftwood.admin.VoterChecks;
import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** {@code livez readyz metrics}: probes and metrics. Runs on I/O threads. */
public final class ServiceHandler {
  /** These metrics describe each database's data, so a confined user does not get them. */
  private static final Predicate<String> OF_TABLES_AND_TREES =
      Pattern.compile("raftwood_database_(table|tree).*").asMatchPredicate();

  private final ClusterAdmin admin;
  private final PrometheusRegistry registry;
  private final BooleanSupplier draining;
  private final PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();

  /** Reports on {@code admin} and {@code registry}; not ready once {@code draining}. */
  public ServiceHandler(ClusterAdmin admin, PrometheusRegistry registry, BooleanSupplier draining) {
    this.admin = admin;
    this.registry = registry;
    this.draining = draining;
  }

  public List<Route> routes() {
    return List.of(
        Route.only(
                "GET",
                "livez",
                OutcomeGroup.SERVICE,
                call -> call.respond(text(Outcome.OK, "ok\n")))
            .with(Access.FREE),
        Route.only("GET", "readyz", OutcomeGroup.SERVICE, this::readiness).with(Access.FREE),
        Route.only("GET", "metrics", OutcomeGroup.SERVICE, call -> call.respond(metrics(call)))
            .with(Access.USER));
  }

  private void readiness(ApiExchange call) {
    Probe probe = probe(call);
    List<HealthCheck> checks = new ArrayList<>(admin.readiness());
    checks.replaceAll(check -> check.in(probe));
    if (probe != Probe.CLIENTS) {
      String self = admin.controls().node();
      admin
          .clusterMap()
          .ifPresent(map -> checks.addAll(VoterChecks.of(self, map, admin.replicas())));
    }
    call.query().first("without").ifPresent(nodes -> checks.addAll(without(nodes)));
    if (admin.cache().isWaived()) {
      checks.removeIf(HealthCheck::isOfCache);
    }
    checks.add(new HealthCheck("draining", !draining.getAsBoolean(), "the node is shutting down"));
    boolean ready = checks.stream().allMatch(HealthCheck::passed);
    StringBuilder text = new StringBuilder();
    for (HealthCheck check : checks) {
      if (!check.passed() || call.query().mentions("verbose")) {
        text.append(line(check));
      }
    }
    if (call.query().mentions("verbose")) {
      admin.alarms().forEach(alarm -> text.append(line(alarm)));
    }
    text.append(ready ? "ok\n" : "not ready\n");
    call.respond(text(ready ? Outcome.OK : Outcome.NOT_READY, text.toString()));
  }

  private List<HealthCheck> without(String nodes) {
    return admin
        .clusterMap()
        .map(map -> ClusterHealth.of(map, admin.replicas()))
        .map(health -> VoterChecks.without(List.of(nodes.split("(?i),|%2C")), health))
        .orElse(List.of());
  }

  private static Probe probe(ApiExchange call) {
    if (!call.query().mentions("voter")) {
      return Probe.CLIENTS;
    }
    return call.query().mentions("own") ? Probe.OWN_REPLICAS : Probe.ALL_GROUPS;
  }

  private static String line(HealthCheck check) {
    String mark = check.passed() ? "[+]" : "[-]";
    boolean silent = check.passed() && check.name().equals("draining") || check.detail().isEmpty();
    return mark + check.name() + (silent ? "" : " " + check.detail()) + "\n";
  }

  /** Alarms are shown, but do not affect readiness. */
  private static String line(Alarm alarm) {
    return "[!]" + alarm.name() + " " + alarm.detail() + "\n";
  }

  private Reply metrics(ApiExchange call) {
    boolean confined =
        call.user()
            .flatMap(name -> admin.users().find(name))
            .filter(user -> !user.databases().isAll())
            .isPresent();
    ByteArrayOutputStream out = new ByteArrayOutputStream(16_384);
    try {
      writer.write(
          out, confined ? registry.scrape(OF_TABLES_AND_TREES.negate()) : registry.scrape());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Reply.body(Outcome.OK, Bytes.wrap(out.toByteArray()), writer.getContentType());
  }

  private static Reply text(Outcome outcome, String text) {
    return Reply.body(outcome, Bytes.utf8(text), Reply.TEXT);
  }
}
