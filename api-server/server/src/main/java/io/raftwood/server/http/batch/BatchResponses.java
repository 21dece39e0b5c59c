package io.raftwood.server.http.batch;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bytes.Bytes;
import io.raftwood.server.http.call.HttpMetrics;
import io.raftwood.server.http.call.OutcomeRow;
import io.raftwood.server.http.call.OutcomeTable;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.http.call.TreeEnvelope;
import java.util.List;

/**
 * The responses to a batch: for each line the fields that the call would get alone. Confined to one
 * thread.
 */
final class BatchResponses {
  private final OutcomeTable table;
  private final HttpMetrics metrics;
  private final ResponseFields fields;

  BatchResponses(OutcomeTable table, HttpMetrics metrics, ResponseFields fields) {
    this.table = table;
    this.metrics = metrics;
    this.fields = fields;
  }

  /** The size of the responses so far. */
  int bytes() {
    return fields.length();
  }

  /** The memory that {@code reply} needs until it is sent: its body, plus twice its encoding. */
  long memoryOf(Reply reply) {
    return reply.body().length() + 2 * fields.lengthOf(reply.body());
  }

  /** The {@code Error} that {@code reply} of {@code route} would have. */
  String error(Route route, Reply reply) {
    return table.row(route.family(), reply.outcome()).errorToken(reply.detail());
  }

  /** Adds the response of a call to {@code route}. */
  void add(Route route, Reply reply) {
    metrics.batched(route.operation(), reply.outcome());
    OutcomeRow row = table.row(route.family(), reply.outcome());
    fields.begin(row.status());
    version(row.version(), reply);
    if (reply.revision() > 0) {
      fields.number("rev", reply.revision());
    }
    if (!row.error().isEmpty()) {
      fields.text("error", row.errorToken(reply.detail()));
    }
    copies(row, reply);
    if (reply.freshness().appliedIndex() >= 0) {
      fields.number("raft-applied", reply.freshness().appliedIndex());
    }
    body(row, reply);
    fields.end();
  }

  /** The response to the batch. */
  Reply reply() {
    return Reply.pieces(fields.pieces(), fields.type());
  }

  private void version(OutcomeRow.Version version, Reply reply) {
    switch (version) {
      case ZERO:
        fields.number("version", 0);
        break;
      case BOTH:
        if (reply.version() == reply.copies().version2()) {
          fields.number("version", reply.version());
        } else {
          fields.number("version1", reply.version());
          fields.number("version2", reply.copies().version2());
        }
        break;
      case SYNCED:
      case VALUE:
        fields.number("version", reply.version());
        break;
      default:
        break;
    }
  }

  private void copies(OutcomeRow row, Reply reply) {
    List<String> lagging = reply.copies().lagging();
    if (!lagging.isEmpty() && row.version() == OutcomeRow.Version.FAILED) {
      fields.text("fail", lagging.get(0));
    }
    if (!lagging.isEmpty() && row.version() == OutcomeRow.Version.SYNCED) {
      fields.json("sync", Bytes.wrap(JSON.toJSONBytes(lagging)));
    }
    if (row.body() == OutcomeRow.Body.PAIR) {
      fields.number("val-offset", reply.copies().offset());
    }
  }

  private void body(OutcomeRow row, Reply reply) {
    switch (row.body()) {
      case FAIL:
        fields.json("body", TreeEnvelope.failure(reply.outcome(), reply.detail()));
        break;
      case OWN:
      case PAIR:
        own(reply);
        break;
      default:
        break;
    }
  }

  private void own(Reply reply) {
    Bytes body = reply.body();
    if (reply.contentType().equals(TreeEnvelope.TYPE)) {
      fields.json("body", body);
    } else if (!body.isEmpty()) {
      fields.bytes("body", body);
    }
  }
}
