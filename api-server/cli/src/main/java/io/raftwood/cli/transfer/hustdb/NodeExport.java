package io.raftwood.cli.transfer.hustdb;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.hustdb.Entry.Copy;
import io.raftwood.kv.RecordId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Has a node of hustdb export its files, one at a time, and reads them. Its plain listings will not
 * do: they skip records, and cost more with each page. Methods throw {@link
 * CommandFailedException}. Not thread-safe.
 */
final class NodeExport {
  private static final int PAGE_RECORDS_MAX = 1000;

  /** A node builds a page in memory, however large it is. */
  private static final long PAGE_BYTES = 4 << 20;

  private static final int ATTEMPTS = 3;
  private static final Duration POLL = Duration.ofMillis(20);

  private final HustdbHttp http;
  private final int node;
  private final Consumer<Copy> copies;
  private final TransferProgress pace;
  private int pageRecords = 1;

  /** {@code pace} is shared with the other nodes. A copy may be given more than once. */
  NodeExport(HustdbHttp http, int node, Consumer<Copy> copies, TransferProgress pace) {
    this.http = http;
    this.node = node;
    this.copies = copies;
    this.pace = pace;
  }

  /** Returns how many records there were. */
  long readAll() {
    long records = 0;
    int files = Integer.parseInt(http.text("/hustdb/file_count").strip());
    for (int file = 0; file < files; file++) {
      records += read(file);
    }
    return records;
  }

  private long read(int file) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      export(file);
      // A node answers for an empty export as for one that has failed. The caller compares counts.
      long total = page(file, 0, 0).total;
      long offset = 0;
      while (offset < total) {
        Page page = page(file, offset, pageRecords);
        if (page.total != total || page.records == 0) {
          break;
        }
        offset += page.records;
        pageRecords =
            Math.clamp(
                PAGE_BYTES * page.records / page.bytes,
                1,
                Math.min(4 * pageRecords, PAGE_RECORDS_MAX));
        synchronized (pace) {
          pace.passed("reading hustdb", page.bytes, page.records);
        }
      }
      if (offset >= total) {
        return total;
      }
    }
    throw new CommandFailedException(
        ExitCode.FAILED,
        "the export of hustdb at " + http.address() + " keeps changing: is another one running?");
  }

  private void export(int file) {
    String uri = "/hustdb/export?file=" + file + "&noval=false&cover=true";
    HustdbHttp.Response begun = http.send(uri, Bytes.EMPTY);
    // The node refuses while another slow task is waiting.
    while (begun.status() == HttpURLConnection.HTTP_PRECON_FAILED) {
      await();
      begun = http.send(uri, Bytes.EMPTY);
    }
    if (!begun.isOk()) {
      throw http.unexpected(uri, begun.status());
    }
    // The task is waiting at 0, and running at 1.
    while (http.text("/hustdb/task_status?token=" + begun.body().toUtf8()).matches("[01]")) {
      await();
    }
  }

  /**
   * Only the node knows how long its export takes, so the operator sees who is being waited for.
   */
  private void await() {
    synchronized (pace) {
      pace.passed("waiting for the export at " + http.address(), 0, 0);
    }
    TransferProgress.pause(POLL.toNanos());
  }

  private record Page(long total, int records, long bytes) {}

  private Page page(int file, long offset, int size) {
    return http.send(
        "/hustdb/keys?file=" + file + "&async=true&noval=false&offset=" + offset + "&size=" + size,
        Bytes.EMPTY,
        (response, body) ->
            response.getResponseCode() == HttpURLConnection.HTTP_OK
                ? parse(body, response.getHeaderFieldLong("TotalCount", 0))
                : new Page(0, 0, 0));
  }

  /**
   * A page may not fit into memory. Its objects are flat, and none of their strings has a brace.
   */
  private Page parse(InputStream body, long total) throws IOException {
    byte[] buffer = new byte[1 << 16];
    ByteArrayOutputStream object = new ByteArrayOutputStream();
    int records = 0;
    long bytes = 0;
    for (int length = body.read(buffer); length >= 0; length = body.read(buffer)) {
      int start = 0;
      for (int i = 0; i < length; i++) {
        if (buffer[i] == '{') {
          object.reset();
          start = i;
        } else if (buffer[i] == '}') {
          object.write(buffer, start, i + 1 - start);
          copies.accept(copy(JSON.parseObject(object.toByteArray())));
          records++;
        }
      }
      object.write(buffer, start, length - start);
      bytes += length;
    }
    return new Page(total, records, bytes);
  }

  private Copy copy(JSONObject record) {
    Bytes table = Bytes.utf8(Objects.toString(record.get("tb"), ""));
    Bytes name = decoded(record.getString("key"));
    String value = Objects.toString(record.get("val"), "");
    RecordId id =
        switch (Objects.toString(record.get("ty"), "")) {
          case "" -> RecordId.key(name);
          case "H" -> RecordId.field(table, name);
          case "S" -> RecordId.member(table, name);
          case "Z" -> RecordId.scored(table, name);
          default ->
              throw new CommandFailedException(
                  ExitCode.FAILED,
                  "hustdb at "
                      + http.address()
                      + " has a table of an unknown type: "
                      + table.toUtf8());
        };
    return new Copy(
        id,
        node,
        record.getLongValue("ver"),
        record.getIntValue("gz") == 1,
        switch (id.kind()) {
          case KEY, HASH_FIELD -> decoded(value);
          case SET_MEMBER -> Bytes.EMPTY;
          case SORTED_SET_MEMBER -> score(value);
        });
  }

  private static Bytes decoded(String base64) {
    return Bytes.wrap(Base64.getDecoder().decode(base64));
  }

  /** The value of a sorted set's member whose score hustdb prints as {@code text}. */
  static Bytes score(String text) {
    return new ByteWriter(Long.BYTES).u64(Long.parseLong(text.strip())).toBytes();
  }
}
