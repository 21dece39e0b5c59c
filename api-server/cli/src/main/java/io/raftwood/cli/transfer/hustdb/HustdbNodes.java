package io.raftwood.cli.transfer.hustdb;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Gaps;
import io.raftwood.cli.transfer.hustdb.Entry.Copy;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodes of hustdb, as a source. One that does not respond is left out from then on, as the
 * front end does, and is a gap. Methods throw {@link CommandFailedException}. Thread-safe.
 */
final class HustdbNodes {
  /** Nodes close a connection whose request line is longer than about 8 KiB. */
  private static final int QUERY_CHARS_MAX = 7000;

  private final Routing routing;
  private final List<HustdbHttp> nodes;
  private final Gaps gaps;
  private final Set<Integer> down = ConcurrentHashMap.newKeySet();

  /** What a node says of a record that it has exported. */
  enum Life {
    ALIVE,
    EXPIRED,
    GONE
  }

  /** The {@code life} of a copy, and the copy with its true score. */
  record Checked(Life life, Copy copy) {}

  HustdbNodes(Routing routing, Function<String, HustdbHttp> client, Gaps gaps) {
    this.routing = routing;
    this.nodes = routing.nodes().stream().map(client).toList();
    this.gaps = gaps;
  }

  Routing routing() {
    return routing;
  }

  boolean isUp(int node) {
    return !down.contains(node);
  }

  private <T> Optional<T> ask(int node, Function<HustdbHttp, T> request) {
    try {
      return isUp(node) ? Optional.of(request.apply(nodes.get(node))) : Optional.empty();
    } catch (CommandFailedException e) {
      if (e.exitCode() != ExitCode.UNAVAILABLE) {
        throw e;
      }
      if (down.add(node)) {
        gaps.add("what only this node has: " + e.getMessage());
      }
      if (routing.losesRange(down)) {
        throw new CommandFailedException(
            ExitCode.UNAVAILABLE, "both masters of a range are down; " + e.getMessage());
      }
      return Optional.empty();
    }
  }

  private <T> List<T> askAll(BiFunction<Integer, HustdbHttp, T> request) {
    List<Integer> numbers = IntStream.range(0, nodes.size()).boxed().toList();
    return Requests.inParallel(
            numbers, nodes.size(), node -> ask(node, http -> request.apply(node, http)))
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  /** How many copies of records all nodes count. */
  long count() {
    return askAll((_, http) -> count(http)).stream().mapToLong(Long::longValue).sum();
  }

  private static long count(HustdbHttp http) {
    return JSON.parseArray(http.text("/hustdb/stat_all"), JSONObject.class).stream()
        .map(one ->
            one.containsKey("TOTALIZE")
                ? one.getJSONObject("TOTALIZE").getJSONObject("KVPAIR")
                : one)
        .mapToLong(one -> one.getLongValue("count"))
        .sum();
  }

  /**
   * Gives all nodes' records to {@code copies}, from several threads. An export that has failed
   * looks like one that is short, so it is held against the node's count.
   *
   * @param quiet whether the writers have stopped; otherwise an export misses some of their records
   */
  void export(Consumer<Copy> copies, TransferProgress pace, boolean quiet) {
    askAll((node, http) -> {
      long before = count(http);
      long exported = new NodeExport(http, node, copies, pace).readAll();
      long counted = quiet ? count(http) : Math.min(before, count(http));
      if (counted - exported > (quiet || exported == 0 ? 0 : 1000 + counted / 20)) {
        gaps.add(
            "hustdb at %s counts %d records, but has exported %d: is it being written, or is its disk full?"
                .formatted(http.address(), counted, exported));
      }
      return exported;
    });
  }

  /**
   * How many writes and repairs the nodes have taken since their counters were last read.
   *
   * @param deletes whether those count; a node also counts a record that it has found expired
   */
  long writes(boolean deletes) {
    List<String> counters =
        Stream.of("put_ok", "binlog_put_ok", "binlog_del_ok", "del_ok")
            .limit(deletes ? 4 : 3)
            .toList();
    return askAll((_, http) -> JSON.parseObject(http.text("/hustdb/info")).getJSONObject("md5db"))
        .stream()
        .flatMap(info -> counters.stream().map(name -> info.getJSONObject("0|" + name)))
        .mapToLong(counter -> counter.getLongValue("total"))
        .sum();
  }

  /** Exports list expired records, and after a late repair a wrong score. Only a read tells. */
  Checked check(Copy copy) {
    RecordId id = copy.id();
    boolean scored = id.kind() == RecordKind.SORTED_SET_MEMBER;
    String query = Requests.query(id, Spelling.ASCII);
    if (id.kind() == RecordKind.SET_MEMBER
        || !scored && (Requests.isCut(id.name()) || query.length() > QUERY_CHARS_MAX)) {
      return new Checked(Life.ALIVE, copy);
    }
    String uri =
        (scored ? "/hustdb/zscore" : id.kind().inTable() ? "/hustdb/hget" : "/hustdb/get") + query;
    return ask(
            copy.node(),
            http -> checked(http, uri, copy, http.send(uri, scored ? id.name() : Bytes.EMPTY)))
        .orElse(new Checked(Life.GONE, copy));
  }

  private static Checked checked(HustdbHttp http, String uri, Copy copy, HustdbHttp.Response read) {
    return switch (read.status()) {
      case HttpURLConnection.HTTP_OK ->
          new Checked(
              Life.ALIVE,
              copy.id().kind() == RecordKind.SORTED_SET_MEMBER
                  ? new Copy(
                      copy.id(),
                      copy.node(),
                      read.version(),
                      false,
                      NodeExport.score(read.body().toUtf8()))
                  : copy);
      // The second is for a table that is gone.
      case HttpURLConnection.HTTP_NOT_FOUND, HttpURLConnection.HTTP_PRECON_FAILED ->
          new Checked(read.version() > 0 ? Life.EXPIRED : Life.GONE, copy);
      default -> throw http.unexpected(uri, read.status());
    };
  }
}
