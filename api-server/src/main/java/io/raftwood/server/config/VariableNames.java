package io.raftwood.server.config;

import java.util.Comparator;
import java.util.LinkedHashMap;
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

  /** Options of commands, whose variables are no mistyped settings. */
  private static final Set<String> OPTIONS = Set.of("SENTINEL_PORT");

  private final Map<String, String> keys = new LinkedHashMap<>();

  VariableNames() {
    Settings.all().forEach(setting -> keys.put(setting.variable(), setting.key()));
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
    if (key == null) {
      Optional<String> meant = meant(variable);
      if (meant.isPresent() || namesSection(variable)) {
        throw new ConfigException(
            "environment: unknown variable '"
                + variable
                + "'"
                + meant.map(known -> "; did you mean '" + known + "'?").orElse(""));
      }
    }
    return Optional.ofNullable(key);
  }

  /** A service named raftwood-http has an address of its own in RAFTWOOD_HTTP_PORT. */
  private static boolean isOfService(String variable, String value) {
    return SERVICE.matcher(variable).matches()
        || variable.endsWith("_PORT") && SERVICE_URL.matcher(value).matches();
  }

  private boolean namesSection(String variable) {
    return keys.entrySet().stream()
        .filter(known -> known.getValue().contains("."))
        .map(known -> known.getKey().substring(0, PREFIX.length() + known.getValue().indexOf('.')))
        .anyMatch(section -> variable.startsWith(section + "_"));
  }

  private Optional<String> meant(String variable) {
    String wanted = letters(variable);
    int most = Math.min(DISTANCE_MAX, wanted.length() / LETTERS_FOR_ONE_WRONG);
    return keys.keySet().stream()
        .filter(
            known ->
                KeySuggestion.distance(wanted, letters(known)) <= most
                    || lacksSection(variable, known))
        .min(Comparator.comparingInt(known -> KeySuggestion.distance(wanted, letters(known))));
  }

  /** A single word such as FILE may be anything; DATA_DIR is node.data-dir. */
  private boolean lacksSection(String variable, String known) {
    String leaf = known.substring(PREFIX.length() + keys.get(known).indexOf('.') + 1);
    return leaf.contains("_") && variable.equals(PREFIX + leaf) && !OPTIONS.contains(leaf);
  }

  private static String letters(String variable) {
    return variable.substring(PREFIX.length()).replace("_", "");
  }
}
