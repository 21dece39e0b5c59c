package io.raftwood.server.http.admin;

import io.raftwood.admin.LogLevel;
import io.raftwood.admin.NodeControls;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.ConfigResponse;
import io.raftwood.server.response.LogLevelsResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * {@code admin/config}, {@code admin/log-levels} and {@code admin/log-level}: the settings and log
 * levels of this node only. Runs on I/O threads.
 */
public final class NodeControlHandler {
  private static final String LOGGER_FORM = "[A-Za-z0-9_.$-]{1,200}";
  private static final String ROOT = "root";

  /** The level that restores the configured one. */
  private static final String DEFAULT = "default";

  private final NodeControls controls;

  public NodeControlHandler(NodeControls controls) {
    this.controls = controls;
  }

  public List<Route> routes() {
    return List.of(
        Route.only(
            "GET",
            "admin/config",
            OutcomeGroup.ADMIN,
            call -> call.respond(AdminHandler.json(settings()))),
        Route.only(
            "GET",
            "admin/log-levels",
            OutcomeGroup.ADMIN,
            call -> call.respond(AdminHandler.json(levels()))),
        Route.only(
            "POST", "admin/log-level", OutcomeGroup.ADMIN, call -> call.respond(change(call))));
  }

  private ConfigResponse settings() {
    return new ConfigResponse(controls.node(), controls.settings());
  }

  private LogLevelsResponse levels() {
    Map<String, String> levels = new TreeMap<>();
    controls.logLevels().forEach((name, level) -> levels.put(name, level.token()));
    return new LogLevelsResponse(controls.node(), levels);
  }

  private Reply change(ApiExchange call) {
    String word = AdminParameters.required(call, "level");
    String logger = AdminParameters.optional(call, "logger").orElse(ROOT);
    Optional<LogLevel> level = LogLevel.of(word);
    if (level.isEmpty() && !word.equals(DEFAULT)) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "level");
    }
    if (!logger.matches(LOGGER_FORM)) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "logger");
    }
    return controls.changeLogLevel(logger, level)
        ? AdminHandler.json(levels())
        : Reply.of(Outcome.NO_SUCH_LOGGER, logger);
  }
}
