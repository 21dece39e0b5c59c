package io.raftwood.cli.transfer.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.RespCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads one stream of a Redis, a call at a time. {@code WATCH} does not see what its consumers do
 * meanwhile. So a group's position is read before its pending entries: an entry may then be
 * delivered twice, but none is lost. Not thread-safe.
 */
final class RedisStreamReads {
  /** The maximum size of a pending entry in a reply. */
  private static final int PENDING_REPLY_BYTES = StreamPart.NAME_BYTES_MAX + 100;

  private final RedisSource source;
  private final RedisKey key;
  private final Deque<Step> steps = new ArrayDeque<>();

  /** A command and the parser of its reply, which may queue further steps. */
  private record Step(List<Bytes> call, Function<List<RedisReply>, List<StreamPart>> parts) {}

  RedisStreamReads(RedisSource source, RedisKey key) {
    this.source = source;
    this.key = key;
    then(this::counters, "XINFO", "STREAM", key.name());
    thenEntries(StreamId.MIN);
  }

  boolean isDone() {
    return steps.isEmpty();
  }

  /** The next command to send. */
  List<Bytes> call() {
    return steps.element().call();
  }

  /**
   * The parts in the reply to {@link #call}; empty if the stream or group has gone.
   *
   * @throws MalformedBytesException when one is beyond the limits of a stream here
   */
  Optional<List<StreamPart>> take(RedisReply reply) {
    boolean gone =
        reply instanceof RedisReply.Error error
            && (error.code().equals("NOGROUP") || error.message().equals("no such key"));
    return gone ? Optional.empty() : Optional.of(steps.remove().parts().apply(source.parts(reply)));
  }

  private void then(Function<List<RedisReply>, List<StreamPart>> parts, Object... call) {
    steps.add(new Step(RespCodec.command(call), parts));
  }

  private void thenEntries(StreamId from) {
    then(this::entries, "XRANGE", key.name(), from, "+", "COUNT", key.pieceElements());
  }

  private void thenPending(Bytes group, StreamId from) {
    long count = Math.max(1, Math.min(RedisKey.PIECE_ELEMENTS, key.budget() / PENDING_REPLY_BYTES));
    then(all -> pending(group, all), "XPENDING", key.name(), group, from, "+", count);
  }

  /** Redis before 7.0 knows only the last ID. */
  private List<StreamPart> counters(List<RedisReply> reply) {
    Map<String, RedisReply> info = byName(reply);
    RedisReply deleted = info.get("max-deleted-entry-id");
    return List.of(
        new StreamPart.Counters(
            id(required(info, "last-generated-id")),
            deleted == null ? StreamId.MIN : id(deleted),
            source.number(info.getOrDefault("entries-added", required(info, "length")))));
  }

  private List<StreamPart> entries(List<RedisReply> reply) {
    List<StreamPart> entries = new ArrayList<>();
    for (RedisReply one : reply) {
      List<RedisReply> entry = source.parts(one);
      List<Bytes> fields = source.parts(entry.get(1)).stream().map(this::bytes).toList();
      entries.add(new StreamPart.Entry(id(entry.get(0)), fields));
    }
    next(entries)
        .filter(from -> entries.size() == key.pieceElements())
        .ifPresentOrElse(
            this::thenEntries, () -> then(this::groups, "XINFO", "GROUPS", key.name()));
    return entries;
  }

  private List<StreamPart> groups(List<RedisReply> reply) {
    List<StreamPart> groups = new ArrayList<>();
    for (RedisReply one : reply) {
      Map<String, RedisReply> info = byName(source.parts(one));
      Bytes name = bytes(required(info, "name"));
      long read =
          info.get("entries-read") instanceof RedisReply.Number known
              ? known.number()
              : StreamPart.UNKNOWN;
      groups.add(new StreamPart.Group(name, id(required(info, "last-delivered-id")), read));
      then(all -> consumers(name, all), "XINFO", "CONSUMERS", key.name(), name);
      thenPending(name, StreamId.MIN);
    }
    return groups;
  }

  private List<StreamPart> consumers(Bytes group, List<RedisReply> reply) {
    List<StreamPart> consumers = new ArrayList<>();
    for (RedisReply one : reply) {
      Map<String, RedisReply> info = byName(source.parts(one));
      Bytes name = bytes(required(info, "name"));
      consumers.add(new StreamPart.Consumer(group, name, since(required(info, "idle"))));
    }
    return consumers;
  }

  private List<StreamPart> pending(Bytes group, List<RedisReply> reply) {
    List<StreamPart> pending = new ArrayList<>();
    for (RedisReply one : reply) {
      List<RedisReply> entry = source.parts(one);
      pending.add(
          new StreamPart.Pending(
              group,
              id(entry.get(0)),
              bytes(entry.get(1)),
              since(entry.get(2)),
              source.number(entry.get(3))));
    }
    next(pending).ifPresent(from -> thenPending(group, from));
    return pending;
  }

  private static Optional<StreamId> next(List<StreamPart> parts) {
    return parts.isEmpty() ? Optional.empty() : parts.getLast().place().id().next();
  }

  private long since(RedisReply idleMillis) {
    return Math.max(0, System.currentTimeMillis() - source.number(idleMillis));
  }

  private Bytes bytes(RedisReply reply) {
    if (reply.equals(RespCodec.TOO_LONG)) {
      throw new MalformedBytesException("an entry that is too large");
    }
    return source.bytes(reply);
  }

  private StreamId id(RedisReply reply) {
    return StreamId.parse(source.bytes(reply), 0)
        .orElseThrow(() -> source.failure("has a stream with an invalid ID"));
  }

  private Map<String, RedisReply> byName(List<RedisReply> pairs) {
    Map<String, RedisReply> byName = new HashMap<>();
    for (int i = 0; i + 1 < pairs.size(); i += 2) {
      byName.put(source.text(pairs.get(i)), pairs.get(i + 1));
    }
    return byName;
  }

  private RedisReply required(Map<String, RedisReply> info, String name) {
    return Optional.ofNullable(info.get(name))
        .orElseThrow(() -> source.failure("does not tell the " + name + " of a stream"));
  }
}
