package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.NameRange;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.RequestParameters;
import java.util.Optional;

/**
 * The parameters that select a range, alike in both modes: {@code tb}, {@code prefix}, {@code from}
 * and {@code to}. Methods throw {@link RequestRefusedException}.
 */
final class RangeParameters {
  private static final RequestParameters PARAMETERS = new RequestParameters(HustdbDialect.DEFAULT);

  private RangeParameters() {}

  static Bytes table(RawQuery query) {
    Optional<Bytes> table = PARAMETERS.decoded(query, "tb", KvLimits.TABLE_BYTES_MAX);
    if (table.isPresent() && !KvLimits.isTable(table.get().toUtf8())) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "tb");
    }
    return table.orElse(Bytes.EMPTY);
  }

  static NameRange names(RawQuery query) {
    Bytes from = name(query, "from").orElse(Bytes.EMPTY);
    Optional<Bytes> to = name(query, "to");
    if (to.isPresent() && from.compareTo(to.get()) > 0) {
      throw new RequestRefusedException(Outcome.EMPTY_RANGE, "from");
    }
    NameRange between = new NameRange(from, to);
    return name(query, "prefix").map(NameRange::prefix).map(between::intersect).orElse(between);
  }

  static Optional<Bytes> name(RawQuery query, String parameter) {
    return PARAMETERS.decoded(query, parameter, KvLimits.MEMBER_BYTES_MAX);
  }
}
