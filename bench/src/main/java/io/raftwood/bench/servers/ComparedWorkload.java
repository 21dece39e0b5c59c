package io.raftwood.bench.servers;

import io.raftwood.bench.load.JobLoad;
import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.LoadOperation;
import io.raftwood.bench.wire.RedisLoad;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** A workload of the comparison. */
public enum ComparedWorkload {
  /** Writes of one record each, acknowledged when they are durable on a majority. */
  PUT,
  /** Reads that see every write acknowledged before. */
  GET_LINEARIZABLE,
  /**
   * Reads without a round among the nodes: at Raftwood by the leader's lease (its default;
   * linearizable while clock rates differ by less than 10 %), at etcd from any member's own state,
   * possibly old.
   */
  GET_PLAIN,
  /** Reads of the hundred records whose keys begin alike, as fresh as {@link #GET_LINEARIZABLE}. */
  RANGE,
  /** Like {@link #RANGE}, but as fresh as {@link #GET_PLAIN}. */
  RANGE_PLAIN,
  /** Nine of {@link #PUT} to one of {@link #RANGE_PLAIN}, over the same keys. */
  PUT_RANGE,
  /** Sixteen of {@link #PUT} that a client of Redis sends at once. */
  PUT_16,
  /** Sixteen of {@link #GET_PLAIN} that a client of Redis sends at once. */
  GET_16,

  /** See {@link RedisLoad#MGET}. */
  MGET,

  /** See {@link RedisLoad#MSET}. */
  MSET,
  /** See {@link RedisLoad#HSET}. */
  HSET,

  /** See {@link RedisLoad#HGETALL}. */
  HGETALL,

  /** See {@link RedisLoad#SCORE}. */
  ZADD,

  /** See {@link RedisLoad#PAGE}. */
  ZRANGE,

  /** See {@link RedisLoad#SET_GET}. */
  SET_GET,

  /** See {@link RedisLoad#ZSET_QUEUE}. */
  ZSET_QUEUE,

  /** See {@link RedisLoad#LIST_QUEUE}. */
  LIST_QUEUE,

  /** See {@link RedisLoad#SCRIPT}. */
  SCRIPT,

  /** See {@link JobLoad#LIST}. */
  JOBS_LIST,

  /** See {@link JobLoad#LONE}. */
  JOBS_LONE,

  /** See {@link JobLoad#BACKLOG}. */
  JOBS_BACKLOG,

  /** See {@link JobLoad#MOVE}. */
  JOBS_MOVE,

  /** See {@link JobLoad#STREAM}. */
  JOBS_STREAM,

  /** See {@link JobLoad#SCRIPT}. */
  JOBS_SCRIPT;

  /** What clients of Redis can ask for. */
  static final Set<ComparedWorkload> OF_REDIS =
      Set.copyOf(EnumSet.complementOf(EnumSet.of(GET_LINEARIZABLE, RANGE, RANGE_PLAIN, PUT_RANGE)));

  /** What Raftwood can be asked for over HTTP, which has no pipelines. */
  static final Set<ComparedWorkload> OF_HTTP =
      Set.of(PUT, GET_LINEARIZABLE, GET_PLAIN, RANGE, RANGE_PLAIN, PUT_RANGE);

  /** How many calls are one operation. */
  public int calls() {
    return this == PUT_16 || this == GET_16 ? 16 : 1;
  }

  /** Whether only clients of Redis can ask for it. */
  public boolean needsRedis() {
    return !OF_HTTP.contains(this);
  }

  /** Its commands, unless they are plain puts, gets or scans. */
  public Optional<RedisLoad> redisLoad() {
    return switch (this) {
      case MGET -> Optional.of(RedisLoad.MGET);
      case MSET -> Optional.of(RedisLoad.MSET);
      case HSET -> Optional.of(RedisLoad.HSET);
      case HGETALL -> Optional.of(RedisLoad.HGETALL);
      case ZADD -> Optional.of(RedisLoad.SCORE);
      case ZRANGE -> Optional.of(RedisLoad.PAGE);
      case SET_GET -> Optional.of(RedisLoad.SET_GET);
      case ZSET_QUEUE -> Optional.of(RedisLoad.ZSET_QUEUE);
      case LIST_QUEUE -> Optional.of(RedisLoad.LIST_QUEUE);
      case SCRIPT -> Optional.of(RedisLoad.SCRIPT);
      default -> Optional.empty();
    };
  }

  /** Its queue, if an operation is a job that goes from a producer to a worker. */
  public Optional<JobLoad> jobLoad() {
    return switch (this) {
      case JOBS_LIST -> Optional.of(JobLoad.LIST);
      case JOBS_LONE -> Optional.of(JobLoad.LONE);
      case JOBS_BACKLOG -> Optional.of(JobLoad.BACKLOG);
      case JOBS_MOVE -> Optional.of(JobLoad.MOVE);
      case JOBS_STREAM -> Optional.of(JobLoad.STREAM);
      case JOBS_SCRIPT -> Optional.of(JobLoad.SCRIPT);
      default -> Optional.empty();
    };
  }

  public LoadMix mix() {
    return switch (this) {
      case GET_LINEARIZABLE, GET_PLAIN, GET_16, MGET, HGETALL, ZRANGE -> LoadMix.records(0);
      case RANGE, RANGE_PLAIN -> LoadMix.only(LoadOperation.RANGE);
      case PUT_RANGE -> LoadMix.PUT_RANGE;
      default -> LoadMix.records(100);
    };
  }

  /** The consistency that its reads ask Raftwood for; empty: none is asked for. */
  Optional<String> raftwoodConsistency() {
    return this == GET_LINEARIZABLE || this == RANGE
        ? Optional.of("linearizable")
        : Optional.empty();
  }

  /** As on the command line: {@code get-plain}. */
  public String token() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
