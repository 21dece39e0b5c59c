package io.raftwood.cli.kv;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Plural;
import io.raftwood.json.JsonWriter;
import java.io.InputStream;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The deletion of all records with a prefix, a page at a time. Records created meanwhile may
 * remain; running it again deletes them. Not thread-safe.
 */
final class PrefixDeletion {
  private static final int PAGE = 500;

  private final KvSession session;
  private final Selection selection;
  private final Target target;
  private final String call;
  private final String field;
  private final String run = WriteOptions.randomKey();
  private long sent;
  private long deleted;

  /**
   * Deletes the records in {@code selection}.
   *
   * @param call the batch call that deletes one record
   * @param name the field of that call that names the record
   */
  PrefixDeletion(KvSession session, Selection selection, String call, String name) {
    this.session = session;
    this.selection = selection;
    this.target = selection.target().in(session.database());
    this.call = call;
    this.field = name + "64";
  }

  /**
   * Counts the records, asks for confirmation on {@code in}, deletes them and prints the count.
   *
   * @throws CommandFailedException if the user declines, or a deletion fails
   */
  int run(PrefixOptions options, InputStream in) {
    return run(options, in, 0, () -> 0);
  }

  /** Also counts {@code objects} Redis objects, and runs {@code deletion} to delete them. */
  int run(PrefixOptions options, InputStream in, long objects, LongSupplier deletion) {
    long count = new SelectedPages(session::send, selection).count();
    String among = objects == 0 ? "" : ", among them " + Plural.of(objects, "Redis object");
    options.confirm(session, count + objects, target.text() + among, in);
    SelectedPages pages = new SelectedPages(session::send, selection);
    while (count > 0 && pages.hasNext()) {
      delete(pages.next(PAGE, false));
    }
    return session.total("deleted", deleted + (objects == 0 ? 0 : deletion.getAsLong()));
  }

  private void delete(List<ListedRecord> records) {
    if (records.isEmpty()) {
      return;
    }
    StringBuilder calls = new StringBuilder();
    for (ListedRecord record : records) {
      sent++;
      JsonWriter line = new JsonWriter().put("call", call);
      selection.table().ifPresent(table -> line.put("tb", table));
      line.base64(field, record.name()).put("idempotency-key", run + "-" + sent);
      calls.append(line).append('\n');
    }
    ApiRequest batch = ApiRequest.read("/batch", selection.target()).writing();
    ApiResponse reply = session.send(batch.withBody(Bytes.utf8(calls.toString())));
    reply.text().lines().map(JSON::parseObject).forEach(this::count);
  }

  /** Counts a deleted record; one that another client has deleted first is no error. */
  private void count(JSONObject response) {
    String error = response.getString("error");
    if (error == null) {
      deleted++;
    } else if (!error.equals("not-found")) {
      throw new CommandFailedException(
          error.equals("outcome-unknown") ? ExitCode.UNKNOWN : ExitCode.UNAVAILABLE,
          error,
          target.text()
              + ": "
              + error
              + " after "
              + deleted
              + " were deleted; run the command again to delete the others");
    }
  }
}
