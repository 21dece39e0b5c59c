package io.raftwood.cli.kv;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Plural;
import io.raftwood.client.transport.CursorPages;
import io.raftwood.client.transport.Retry;
import io.raftwood.json.JsonWriter;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * The deletion of a range of records, a part at a time. Records created meanwhile may remain;
 * running it again deletes them. Not thread-safe.
 */
final class RangeDeletion {
  private static final int PAGE = 500;

  /** What a cluster answers that is not upgraded yet. */
  private static final Pattern TOO_OLD = Pattern.compile("unknown-path|level-too-low.*");

  private final KvSession session;
  private final Selection selection;
  private final Target target;
  private final Calls calls;
  private final String run = WriteOptions.randomKey();
  private long sent;
  private long deleted;

  /**
   * The calls of a batch that find and delete a record of one kind, and the field that names it.
   */
  enum Calls {
    KEYS("exist", "del", "key64"),
    HASH("hexist", "hdel", "key64"),
    SET("sismember", "srem", "body64"),
    SORTED_SET("zismember", "zrem", "body64");

    private final String find;
    private final String delete;
    private final String field;

    Calls(String find, String delete, String field) {
      this.find = find;
      this.delete = delete;
      this.field = field;
    }
  }

  RangeDeletion(KvSession session, Selection selection, Calls calls) {
    this.session = session;
    this.selection = selection;
    this.target = selection.target().in(session.database());
    this.calls = calls;
  }

  /**
   * Counts the records, asks for confirmation on {@code in}, deletes them and prints the count.
   *
   * @throws CommandFailedException if the user declines, or a deletion fails
   */
  int run(RangeOptions options, InputStream in) {
    return run(options, in, 0, () -> 0);
  }

  /** Also counts {@code objects} Redis objects, and runs {@code deletion} to delete them. */
  int run(RangeOptions options, InputStream in, long objects, LongSupplier deletion) {
    if (calls != Calls.KEYS) {
      // A range deletion takes a table of any kind, but the command has named one.
      batch(calls.find, pages().next(1, false)).forEach(this::succeeded);
    }
    String among = objects == 0 ? "" : ", among them " + Plural.of(objects, "Redis object");
    options.confirm(session, () -> pages().count() + objects, target.text() + among, in);
    try {
      deleteRange();
    } catch (CommandFailedException e) {
      if (!TOO_OLD.matcher(e.token()).matches()
          || !selection.bounds().keySet().equals(Set.of("prefix"))) {
        throw deleted == 0 ? e : stopped(e.exitCode(), e.token(), e.getMessage() + "\nstopped");
      }
      deleteEach();
    }
    return session.total("deleted", deleted + (objects == 0 ? 0 : deletion.getAsLong()));
  }

  private SelectedPages pages() {
    return new SelectedPages(session::send, selection);
  }

  /** A request lasts seconds by design, so a hedged copy would only double the work. */
  private void deleteRange() {
    CursorPages parts = new CursorPages();
    while (parts.hasNext()) {
      ApiRequest request =
          selection
              .addedTo(ApiRequest.write("/delrange", selection.target(), nextKey()))
              .withField("all", "" + selection.bounds().isEmpty())
              .withRetry(Retry.SEQUENTIAL);
      deleted +=
          parts
              .next(cursor -> session.send(request.withField("cursor", cursor)).text())
              .getLongValue("deleted");
    }
  }

  /** A prefix could be deleted before feature level 10, and so can be during the upgrade. */
  private void deleteEach() {
    SelectedPages pages = pages();
    while (pages.hasNext()) {
      for (JSONObject response : batch(calls.delete, pages.next(PAGE, false))) {
        deleted += succeeded(response) ? 1 : 0;
      }
    }
  }

  private List<JSONObject> batch(String call, List<ListedRecord> records) {
    if (records.isEmpty()) {
      return List.of();
    }
    StringBuilder lines = new StringBuilder();
    for (ListedRecord record : records) {
      JsonWriter line = new JsonWriter().put("call", call);
      selection.table().ifPresent(table -> line.put("tb", table));
      lines
          .append(line.base64(calls.field, record.name()).put("idempotency-key", nextKey()))
          .append('\n');
    }
    ApiRequest batch =
        ApiRequest.read("/batch", selection.target()).withBody(Bytes.utf8(lines.toString()));
    return session
        .send(call.equals(calls.find) ? batch : batch.writing())
        .text()
        .lines()
        .map(JSON::parseObject)
        .toList();
  }

  private String nextKey() {
    sent++;
    return run + "-" + sent;
  }

  /** A record that another client has deleted first is no error. */
  private boolean succeeded(JSONObject response) {
    String error = response.getString("error");
    if (error == null || error.equals("not-found")) {
      return error == null;
    }
    if (error.equals("wrong-kind")) {
      throw new CommandFailedException(
          ExitCode.FAILED, error, target.text() + ": " + KvRefusals.wrongKind(target));
    }
    int exitCode = error.equals("outcome-unknown") ? ExitCode.UNKNOWN : ExitCode.UNAVAILABLE;
    throw stopped(exitCode, error, target.text() + ": " + error);
  }

  private CommandFailedException stopped(int exitCode, String error, String why) {
    return new CommandFailedException(
        exitCode,
        error,
        why + " after " + deleted + " were deleted; run the command again to delete the others");
  }
}
