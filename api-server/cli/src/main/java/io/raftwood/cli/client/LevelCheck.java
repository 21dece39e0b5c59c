package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.client.transport.ForeignResponseException;
import io.raftwood.client.transport.Response;
import io.raftwood.level.FeatureLevel;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Refuses a cluster below {@link FeatureLevel#OLDEST_SERVED}. Its nodes would ignore the parameters
 * that they do not know, such as an import's database. Thread-safe.
 *
 * <p>A node that serves nothing below that level says so in a header of each response, so a command
 * that begins with a read needs no further request. Otherwise the node's metrics tell, which every
 * release shows to every user. Each node is checked until one knows that the cluster is high
 * enough: a command may fail over from a new node to an old one.
 */
final class LevelCheck {
  /** A node answers this header with the lowest level at which it serves. */
  static final String HEADER = "Min-Feature-Level";

  /** The {@linkplain CommandFailedException#token token} of the refusal. */
  static final String TOO_OLD = "cluster-too-old";

  private static final String LEVEL = "raftwood_feature_level";
  private static final String NEWEST = "raftwood_feature_level_newest";

  private final Set<String> passed = ConcurrentHashMap.newKeySet();
  private volatile boolean settled;

  /** Sends a {@code GET} to the node in question. */
  @FunctionalInterface
  interface Node {
    Response get(String uri) throws IOException;
  }

  /** A check that lets everything pass. */
  static LevelCheck none() {
    LevelCheck none = new LevelCheck();
    none.settled = true;
    return none;
  }

  /** Throws the refusal of the cluster, if that is why an attempt on another thread has failed. */
  static void rethrow(IOException failure) {
    if (failure.getCause() instanceof CommandFailedException e && e.token().equals(TOO_OLD)) {
      throw e;
    }
  }

  /** Notes the {@link #HEADER} of a response. */
  void heard(String endpoint, long lowestServed) {
    if (lowestServed >= FeatureLevel.OLDEST_SERVED) {
      passed.add(endpoint);
    }
  }

  /**
   * Checks the node at {@code endpoint}, unless it has passed. One that does not know the level yet
   * passes for one request.
   *
   * @return the response of a node that is unavailable, and so must get no write
   * @throws CommandFailedException if the cluster's level is too low
   * @throws ForeignResponseException if a proxy reaches no node
   */
  Optional<Response> beforeWrite(String endpoint, Node node) throws IOException {
    if (settled || passed.contains(endpoint)) {
      return Optional.empty();
    }
    try {
      Response metrics = node.get("/metrics");
      if (gauge(metrics, LEVEL).orElse(0) >= FeatureLevel.OLDEST_SERVED) {
        settled = true;
      } else if (!passed.contains(endpoint)) {
        requireHighEnough(endpoint, node, metrics);
      }
      return Optional.of(metrics).filter(it -> it.status() == HttpURLConnection.HTTP_UNAVAILABLE);
    } catch (ForeignResponseException e) {
      if (e.isTransient()) {
        throw e.beforeSending();
      }
      // A proxy hides the metrics, or serves its own.
      passed.add(endpoint);
      return Optional.empty();
    }
  }

  /** The same check once the node has answered a read, which stands if the check gets no answer. */
  void afterRead(String endpoint, Node node) throws IOException {
    try {
      beforeWrite(endpoint, node);
    } catch (ForeignResponseException e) {
      // The next request checks again.
    }
  }

  private static void requireHighEnough(String endpoint, Node node, Response metrics)
      throws IOException {
    if (!metrics.text().contains("\nraftwood_")) {
      return;
    }
    int newest = gauge(metrics, NEWEST).orElse(FeatureLevel.FIRST);
    if (newest < FeatureLevel.OLDEST_SERVED) {
      throw refusal(
          endpoint + " runs a release that supports only feature level " + newest,
          "upgrade the cluster");
    }
    // Until it is ready, a node may not have replayed the last raise, or not have seen the first.
    if (node.get("/readyz").ok()) {
      int level = gauge(node.get("/metrics"), LEVEL).orElse(FeatureLevel.OLDEST_SERVED);
      if (level < FeatureLevel.OLDEST_SERVED) {
        throw refusal(
            "the cluster of " + endpoint + " is at feature level " + level,
            "finish the upgrade ('raftwood admin level' says what is missing)");
      }
    }
  }

  private static CommandFailedException refusal(String found, String remedy) {
    return new CommandFailedException(
        ExitCode.FAILED,
        TOO_OLD,
        ("%s, and this command line needs %d: use the command line of the cluster's release, or"
                + " %s; see docs/operations/upgrades.md")
            .formatted(found, FeatureLevel.OLDEST_SERVED, remedy));
  }

  /** The whole part of the gauge {@code name}, which has no labels. */
  private static OptionalInt gauge(Response metrics, String name) {
    String text = metrics.text();
    int at = text.indexOf("\n" + name + " ");
    int from = at + name.length() + 2;
    int to = from;
    while (at >= 0 && to < text.length() && to < from + 9 && Character.isDigit(text.charAt(to))) {
      to++;
    }
    return to == from ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(text, from, to, 10));
  }
}
