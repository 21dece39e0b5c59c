package io.raftwood.server.config;

/** The table of settings as the Markdown page {@code docs/reference/configuration.md}. */
public final class SettingsDocument {
  private static final String HEAD =
      """
      # Configuration

      `./raftwood config docs` writes this page; a test compares the two. Do not edit it by hand.

      A node reads its settings from these sources; a later one overrides an earlier one:

      1. the defaults below;
      2. the [kept settings](#kept-settings) of its last start;
      3. the YAML file of `--config FILE`;
      4. environment variables;
      5. flags: `--set KEY=VALUE`.

      A relative path in the file starts at that file, and so does the default of `node.data-dir` if
      there is a file. In a variable or flag it starts at the working directory. If the file's
      `node.data-dir` or a password file exists at another place below the working directory, the start
      is refused: write an absolute path.

      An unknown key is an error, in the file and in flags. So is an environment variable that
      begins like a section (`RAFTWOOD_HTTP_...`) or resembles an original setting (`RAFTWOOD_HTTPPORT`,
      `RAFTWOOD_DATA_DIR`). Other variables that begin with `RAFTWOOD_` are ignored, and so are
      those that Kubernetes sets for a service named `raftwood`.

      | value | examples | rule |
      |---|---|---|
      | size | `512MiB`, `1.5Gi`, `512mb` | B (or none), KiB, MiB, GiB, TiB. `Mi` and `MB` mean MiB; `M` is refused |
      | duration | `500ms`, `1.5s`, `0` | ms, s, m, h or d |
      | boolean | `true`, `FALSE` | also `yes`, `no`, `on` and `off` |

      Units, booleans and choices such as `INFO` can be in any case, except `m` for minutes.

      ```bash
      ./raftwood config validate --config FILE        # checks the file
      ./raftwood config print --origin --config FILE  # every value, and where it comes from
      ```

      A file for the first of three nodes:

      ```yaml
      node: {name: n1, data-dir: /var/lib/raftwood}
      http: {host: 127.0.0.1, port: 8082}
      raft: {host: 127.0.0.1, port: 9082, election-timeout: 2s}
      cluster:
        initial-nodes:
          - {name: n1, http: "127.0.0.1:8082", raft: "127.0.0.1:9082"}
          - {name: n2, http: "127.0.0.1:8083", raft: "127.0.0.1:9083"}
          - {name: n3, http: "127.0.0.1:8084", raft: "127.0.0.1:9084"}
      storage: {block-cache: 512MiB}
      ```

      A node does not start with a port beyond loopback that has no authentication, unless
      `insecure` is true (`./raftwood server --insecure`). `auth.enabled` authenticates HTTP and Redis.
      `tls.between-nodes: require` authenticates the Raft port.

      ## Kept settings

      A start that leaves out one of these settings goes on with its last value, which the node keeps in
      its data directory. To return to the default, set it for one start.

      | setting | is kept if it is | because the default would |
      |---|---|---|
      | `history.retention` | above 0 | delete the history |
      | `history.max-bytes` | above the default | shorten it |
      | `disk.alarm-free`, with `disk.min-free` | below the default, and history is on | drop it at a disk alarm |
      | `auth.enabled` | true | serve the data without a password |
      | `redis.allow-flush` | false | allow flushes |
      | `raft.time-step-max` | below the default | expire records after an outage |
      | `cluster.level-raise-delay` | above the default | end the chance to roll back |

      ## All settings

      | key | environment | default | allowed | meaning |
      |---|---|---|---|---|
      """;

  private SettingsDocument() {}

  public static String markdown() {
    StringBuilder page = new StringBuilder(HEAD);
    for (Setting<?> setting : Settings.all()) {
      String defaultText = setting.defaultText();
      page.append("| `").append(setting.key());
      page.append("` | `").append(setting.variable());
      page.append("` | ").append(defaultText.isEmpty() ? "empty" : "`" + defaultText + "`");
      page.append(" | ").append(setting.range());
      page.append(" | ").append(setting.doc()).append(" |\n");
    }
    return page.toString();
  }
}
