package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PercentEncoder;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.text.Cell;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A record that a command names.
 *
 * @param target how messages describe it
 * @param parameters adds what identifies it to a request
 * @param cells what a row of output about it begins with
 */
record RecordRef(Target target, UnaryOperator<ApiRequest> parameters, List<Cell> cells) {
  /** Longer members go in the body, which a node in strict mode percent-decodes. */
  private static final int MEMBER_IN_QUERY_MAX = 8000;

  static RecordRef key(Bytes key) {
    return key(KvTarget.key(key), key);
  }

  static RecordRef cachedKey(Bytes key) {
    return key(KvTarget.cached(key), key);
  }

  static RecordRef field(String table, Bytes field) {
    return inTable(KvTarget.field(table, field), table, Cell.of("field", field), false);
  }

  static RecordRef cachedField(String table, Bytes field) {
    return inTable(KvTarget.cachedField(table, field), table, Cell.of("field", field), false);
  }

  static RecordRef member(String table, Bytes member) {
    return inTable(KvTarget.member(table, member), table, Cell.of("member", member), true);
  }

  static RecordRef scoredMember(String table, Bytes member) {
    boolean inBody = PercentEncoder.URL.encode(member).length() > MEMBER_IN_QUERY_MAX;
    return inTable(KvTarget.scored(table, member), table, Cell.of("member", member), inBody);
  }

  private static RecordRef key(Target target, Bytes key) {
    return new RecordRef(target, request -> request.with("key", key), List.of(Cell.of("key", key)));
  }

  private static RecordRef inTable(Target target, String table, Cell name, boolean inBody) {
    TableName.checked(table);
    return new RecordRef(
        target,
        request ->
            inBody
                ? request.withPlain("tb", table).withBody(name.bytes())
                : request.withPlain("tb", table).with("key", name.bytes()),
        List.of(Cell.of("table", Bytes.utf8(table)), name));
  }
}
