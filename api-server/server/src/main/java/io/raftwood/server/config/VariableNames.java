package io.raftwood.server.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Classifies the environment variables that begin with {@code RAFTWOOD_}: a setting, a mistyped
 * setting, or another program's variable.
 */
final class VariableNames {
  private static final String PREFIX = "RAFTWOOD_";
  private static final int DISTANCE_MAX = 2;

  /** One typo is allowed per four letters: short names resemble each other anyway. */
  private static final int LETTERS_FOR_ONE_WRONG = 4;

  /** Kubernetes tells every container of a pod where services are, also of one named raftwood. */
  private static final Pattern SERVICE =
      Pattern.compile(
          PREFIX
              + "(.+_)?(SERVICE_HOST|SERVICE_PORT(_.+)?"
              + "|PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)");

  private static final Pattern SERVICE_URL = Pattern.compile("(tcp|udp|sctp)://.*");

  /**
   * The settings of release 1.0.0. Only these make a variable a mistake, and none may be added: a
   * node that started with some stray variable must still start after an upgrade.
   */
  private static final Set<String> GUARDED =
      Set.of(
          """
          node.name node.data-dir node.warm-up insecure http.host http.port http.names
          http.io-threads http.body-max http.bytes-in-flight-max http.connections-max
          http.connections-per-address http.request-timeout http.stale-fallback-after http.plain
          https.port https.client-certificates redis.port redis.tls-port redis.allow-flush
          redis.redeliver redis.cross-group-writes tls.ca tls.certificate tls.key tls.between-nodes
          tls.client-ca tls.server-certificate tls.server-key raft.host raft.port
          raft.election-timeout raft.snapshot-interval raft.snapshot-log-margin raft.snapshot-rate
          raft.in-flight-entries raft.queue-commands-max raft.queue-bytes-max raft.prefer-leader
          raft.cli-rpc raft.time-step-max storage.block-cache storage.write-buffer storage.memtable
          storage.background-threads storage.blob-files storage.flush-interval
          storage.scrub-interval disk.alarm-free disk.min-free disk.quota cluster.name
          cluster.initial-nodes cluster.data-groups cache.enabled cache.directory cache.allow-disk
          cache.max-bytes watch.memory watch.event-memory watch.watchers-max watch.watchers-per-user
          hustdb.strict hustdb.decode-val hustdb.public-pem hustdb.sync-lag-entries
          hustdb.sync-lag-time auth.enabled auth.iterations auth.admin-password-file dt.autocreate
          dt.leaf-max dt.inner-max log.level log.format log.file log.slow-requests
          """
              .split("\\s+", -1));

  private final Map<String, String> keys = new LinkedHashMap<>();
  private final List<String> guarded = new ArrayList<>();

  VariableNames(List<Setting<?>> settings) {
    for (Setting<?> setting : settings) {
      keys.put(setting.variable(), setting.key());
      if (GUARDED.contains(setting.key())) {
        guarded.add(setting.variable());
      }
    }
  }

  /**
   * The key of the setting that {@code variable} stands for, if it does.
   *
   * @throws ConfigException when it seems to be meant for one and is none
   */
  Optional<String> key(String variable, String value) {
    if (!variable.startsWith(PREFIX) || isOfService(variable, value)) {
      return Optional.empty();
    }
    String key = keys.get(variable);
    if (key == null && (meant(variable, guarded).isPresent() || namesSection(variable))) {
      throw new ConfigException(
          "environment: unknown variable '"
              + variable
              + "'"
              + meant(variable, keys.keySet())
                  .map(known -> "; did you mean '" + known + "'?")
                  .orElse(""));
    }
    return Optional.ofNullable(key);
  }

  /** A service named raftwood-http has an address of its own in RAFTWOOD_HTTP_PORT. */
  private static boolean isOfService(String variable, String value) {
    return SERVICE.matcher(variable).matches()
        || variable.endsWith("_PORT") && SERVICE_URL.matcher(value).matches();
  }

  private boolean namesSection(String variable) {
    return guarded.stream()
        .filter(known -> keys.get(known).contains("."))
        .map(known -> known.substring(0, PREFIX.length() + keys.get(known).indexOf('.')))
        .anyMatch(section -> variable.startsWith(section + "_"));
  }

  private Optional<String> meant(String variable, Collection<String> among) {
    String wanted = letters(variable);
    int most = Math.min(DISTANCE_MAX, wanted.length() / LETTERS_FOR_ONE_WRONG);
    return among.stream()
        .filter(known ->
            KeySuggestion.distance(wanted, letters(known)) <= most || lacksSection(variable, known))
        .min(Comparator.comparingInt(known -> KeySuggestion.distance(wanted, letters(known))));
  }

  /** A single word such as FILE may be anything; DATA_DIR is node.data-dir. */
  private boolean lacksSection(String variable, String known) {
    String leaf = known.substring(PREFIX.length() + keys.get(known).indexOf('.') + 1);
    return leaf.contains("_") && variable.equals(PREFIX + leaf);
  }

  private static String letters(String variable) {
    return variable.substring(PREFIX.length()).replace("_", "");
  }
}
