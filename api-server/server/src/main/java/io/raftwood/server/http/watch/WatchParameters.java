package io.raftwood.server.http.watch;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.KeyEvent;
import io.raftwood.kv.KvLimits;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HttpLimits;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.Units;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.DatabaseParameter;
import io.raftwood.server.http.call.FormBody;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.RequestParameters;
import io.raftwood.tree.model.TreeLimits;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * The parser of a watch request; each parameter narrows the filter. An extension of hustdb's API,
 * so parameters are read alike in both modes. Methods throw {@link RequestRefusedException}.
 */
final class WatchParameters {
  /** The longest wait of a long poll; proxies time out sooner or later. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(10);

  private static final String RESUMED = "Last-Event-ID";

  private final RequestParameters parameters = new RequestParameters(HustdbDialect.DEFAULT);
  private final HttpLimits limits;

  WatchParameters(HttpLimits limits) {
    this.limits = limits;
  }

  /** What {@code call} asks for; {@code cluster} is this one's {@link WatchCursor#mark}. */
  WatchSpec read(ApiExchange call, int cluster) {
    RawQuery query = FormBody.parameters(call, limits.parametersMax());
    ChangeFilter filter = filter(call, query);
    Optional<String> resumed = call.header(RESUMED).filter(id -> !id.isEmpty());
    String from = resumed.or(() -> parameters.raw(query, "from")).orElse("now");
    boolean state = resumed.isEmpty() && from.equals("start");
    boolean now = resumed.isEmpty() && from.equals("now");
    if (state && !usual().containsAll(filter.kinds())) {
      // The cache and objects have no listing.
      throw malformed("from");
    }
    WatchCursor cursor =
        state || now
            ? WatchCursor.NOWHERE
            : cursor(from, cluster, filter, resumed.isPresent() ? RESUMED : "from");
    boolean events =
        call.header("Accept").filter(types -> types.contains("text/event-stream")).isPresent();
    return new WatchSpec(
        filter,
        parameters.flag(query, "values", !parameters.flag(query, "noval", false)),
        now ? WatchScan.Start.NOW : state ? WatchScan.Start.STATE : WatchScan.Start.CURSOR,
        cursor,
        events ? StreamFormat.EVENTS : StreamFormat.JSON_LINES,
        parameters.raw(query, "wait").map(WatchParameters::wait));
  }

  private static WatchCursor cursor(
      String text, int cluster, ChangeFilter filter, String parameter) {
    try {
      return WatchCursor.read(text, cluster, WatchSpec.selection(filter))
          .orElseThrow(() -> new RequestRefusedException(Outcome.GONE, "other-cluster"));
    } catch (MalformedBytesException e) {
      throw malformed(parameter);
    }
  }

  private ChangeFilter filter(ApiExchange call, RawQuery query) {
    Optional<Bytes> table = parameters.decoded(query, "tb", TreeLimits.TREE_ID_BYTES_MAX);
    Set<ChangeKind> kinds = kinds(query, table);
    boolean objects = kinds.contains(ChangeKind.OBJECT);
    if (objects && call.namedDatabase().isEmpty()) {
      table = database(query).map(KeyEvent::table);
    } else {
      DatabaseParameter.check(call, query);
      table = objects ? Optional.of(KeyEvent.table(call.database())) : table;
    }
    Optional<Bytes> key = parameters.decoded(query, "key", KvLimits.MEMBER_BYTES_MAX);
    Optional<Bytes> prefix = parameters.decoded(query, "prefix", KvLimits.MEMBER_BYTES_MAX);
    if (key.isPresent() && prefix.isPresent()) {
      throw malformed("prefix");
    }
    Bytes name = key.or(() -> prefix).orElse(Bytes.EMPTY);
    return new ChangeFilter(kinds, table, name, key.isPresent(), objects ? 0 : call.database());
  }

  private Optional<Integer> database(RawQuery query) {
    if (query.mentions("database")) {
      throw malformed("database");
    }
    return parameters
        .raw(query, "db")
        .map(given -> (int) parameters.requiredUpTo(KvLimits.DATABASES - 1, query, "db"));
  }

  private Set<ChangeKind> kinds(RawQuery query, Optional<Bytes> table) {
    Set<ChangeKind> kinds =
        parameters.raw(query, "kind").map(WatchParameters::kind).orElse(usual());
    if (table.isPresent()) {
      kinds.remove(ChangeKind.KEY);
      kinds.remove(ChangeKind.OBJECT);
    }
    if (table.isPresent() && !KvLimits.isTable(table.get().toUtf8())) {
      // Only trees and cache hashes can have such names.
      kinds.retainAll(Set.of(ChangeKind.TREE, ChangeKind.CACHE));
    }
    if (kinds.isEmpty()) {
      throw malformed("tb");
    }
    return kinds;
  }

  /** The default kinds. The cache changes too often to be included unless requested. */
  private static Set<ChangeKind> usual() {
    return EnumSet.range(ChangeKind.KEY, ChangeKind.TREE);
  }

  private static Set<ChangeKind> kind(String name) {
    return EnumSet.range(ChangeKind.KEY, ChangeKind.OBJECT).stream()
        .filter(kind -> ChangeJson.name(kind).equals(name))
        .findFirst()
        .map(EnumSet::of)
        .orElseThrow(() -> malformed("kind"));
  }

  private static Duration wait(String text) {
    Duration wait;
    try {
      wait = Units.parseDuration(text);
    } catch (ConfigException e) {
      throw malformed("wait");
    }
    if (wait.compareTo(WAIT_MAX) > 0) {
      throw malformed("wait");
    }
    return wait;
  }

  private static RequestRefusedException malformed(String name) {
    return new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
  }
}
