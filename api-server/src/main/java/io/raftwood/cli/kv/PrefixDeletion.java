package io.raftwood.cli.kv;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Plural;
import io.raftwood.json.JsonWriter;
import java.io.InputStream;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Deletes all records whose names begin alike, a page at a time. What comes into being meanwhile
 * may stay. Run again, it deletes what is left. For one thread.
 */
final class PrefixDeletion {
  private static final int PAGE = 500;

  private final KvSession session;
  private final Selection selection;
  private final String call;
  private final String field;
  private final String run = WriteOptions.randomKey();
  private long sent;
  private long deleted;

  /**
   * Deletes what {@code selection} has.
   *
   * @param call what deletes one record, as in a batch
   * @param name the field of that call that names the record
   */
  PrefixDeletion(KvSession session, Selection selection, String call, String name) {
    this.session = session;
    this.selection = selection;
    this.call = call;
    this.field = name + "64";
  }

  /**
   * Says how many there are, asks for a yes on {@code in}, deletes them and prints their number.
   *
   * @throws CommandFailedException when the answer is no, or one could not be deleted
   */
  int run(PrefixOptions options, InputStream in) {
    return run(options, in, 0, () -> 0);
  }

  /** The same, together with so many Redis {@code objects}, which {@code deletion} deletes. */
  int run(PrefixOptions options, InputStream in, long objects, LongSupplier deletion) {
    long count = new SelectedPages(session::send, selection).count();
    String among = objects == 0 ? "" : ", among them " + Plural.of(objects, "Redis object");
    options.confirm(session, count + objects, selection.target().text() + among, in);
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
    ApiRequest batch = ApiRequest.read("/batch", selection.target());
    ApiResponse reply = session.send(batch.withBody(Bytes.utf8(calls.toString())));
    reply.body().toUtf8().lines().map(JSON::parseObject).forEach(this::count);
  }

  /** Whatever was deleted by somebody else meanwhile is as it should be. */
  private void count(JSONObject response) {
    String error = response.getString("error");
    if (error == null) {
      deleted++;
    } else if (!error.equals("not-found")) {
      throw new CommandFailedException(
          error.equals("outcome-unknown") ? ExitCode.UNKNOWN : ExitCode.UNAVAILABLE,
          error,
          selection.target().text()
              + ": "
              + error
              + " after "
              + deleted
              + " were deleted; run the command again to delete the others");
    }
  }
}
