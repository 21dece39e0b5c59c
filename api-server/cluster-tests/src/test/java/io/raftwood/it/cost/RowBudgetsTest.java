package io.raftwood.it.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordId;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.redis.RedisReply;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.Tablet;
import io.raftwood.tree.TreeCommandCodec;
import io.raftwood.tree.TreeMachine;
import io.raftwood.tree.TreeQueryCodec;
import io.raftwood.tree.TreeResultCodec;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.TreeBounds;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * What common requests ask of their tablet, above its caches and without the group's own rows. A
 * count that rises needs a reason; one that changes for a Redis write also needs a feature level.
 */
class RowBudgetsTest {
  /** Lookups, iterators and written rows, then the request. They run in this order. */
  private static final String BUDGETS =
      """
      1  0  0  get string
      3  0  0  get none
      2  0  0  mget string counter
      2  0  0  exists string
      1  0  1  set string w
      4  0  3  set new v
      4  0  4  set lock v nx ex 60
      4  0  2  mset string v new w
      1  0  2  expire counter 60
      1  0  1  incr counter
      4  0  3  del new
      4  0  0  del none
      2  0  0  hget hash a
      1  1  0  hgetall hash
      3  0  2  hset hash a 2
      6  0  5  hset new a 1 b 2
      4  0  2  hincrby hash a 1
      4  1  4  del new
      3  0  3  sadd set c
      3  0  0  sadd set c
      2  0  0  sismember set c
      2  0  3  lpush list d
      3  0  3  rpop list
      4  0  0  lrange list 0 -1
      3  0  3  lset list 0 long
      3  0  3  ltrim list 0 1
      4  0  5  zadd board 500 new
      4  0  5  zincrby board 1 new
      1  1  0  zrange board 0 9
      4  0  5  zrem board new
      3  1 23  zpopmin board 10
      5  3 83  zremrangebyscore board 10 49
      2  0  3  xadd stream 1 job j
      4  1  4  xreadgroup group g c count 1 streams stream >
      7  0  4  xack stream g 1
      1  0  1  /put old
      5  0  3  /put new
      1  0  1  /hset old
      6  0  5  /hset new
      9  2  7  /zadd old
      8  1  6  /zadd new
      3  0  2  /expire old
      5  2  0  /zrank m150
      5  2  0  /zrevrange 20
      10  1 10  /delrange h
      5  0  3  /insert new
      1  2  0  /seek m100
      4  0  1  /dt/put new
      24  1 23  /dt/delrange m15
      1  1  0  /dt/count m1
      """;

  private static final String DATA =
      """
      mset string v counter 1
      hset hash a 1 b 2
      expire hash 60
      sadd set a b
      rpush list a b c
      xgroup create stream g $ mkstream
      xgroup createconsumer stream g c
      /put old
      /hset old
      /zadd old
      """;

  private static final Bytes VALUE = Bytes.utf8("v");
  private static final TreeId TREE = TreeId.of("t");

  private int lookups;
  private int iterators;
  private int written;
  private StorageBatch batch;
  private final InMemoryRedis group =
      new InMemoryRedis(
          counted(Tablet.class, new InMemoryTablet("g")), FeatureLevel.NEWEST, new TreeMachine());

  @Test
  void requestsKeepTheirBudgets() {
    DATA.lines().forEach(this::send);
    for (int i = 0; i < 200; i++) {
      Stream.of("zadd board " + i, "/zadd", "/insert")
          .map(("%s m" + i)::formatted)
          .forEach(this::send);
    }

    StringBuilder counts = new StringBuilder();
    for (String request : BUDGETS.lines().map(line -> line.split(" +", 4)[3]).toList()) {
      lookups = 0;
      iterators = 0;
      written = 0;
      send(request);
      counts.append("%d %2d %2d  %s\n".formatted(lookups, iterators, written, request));
    }

    assertThat(counts).hasToString(BUDGETS);
  }

  private void send(String request) {
    String[] words = request.split(" ", 0);
    Bytes name = Bytes.utf8(words[1]);
    switch (words[0]) {
      case "/put" -> store(new KvCommand.Put(RecordId.key(name), VALUE, 0, 0));
      case "/hset" -> store(new KvCommand.Put(RecordId.field(Bytes.utf8("h"), name), VALUE, 0, 0));
      case "/zadd" ->
          store(
              new KvCommand.SetScore(
                  RecordId.scored(Bytes.utf8("z"), name), KvCommand.ScoreChange.ADD, 1, 0, 0));
      case "/expire" -> store(new KvCommand.Expire(RecordId.key(name), 60, false, 0));
      case "/zrank" ->
          assertThat(group.query(new KvQuery.RankOf(Bytes.utf8("z"), name, true)))
              .isInstanceOf(KvResult.Rank.class);
      case "/zrevrange" ->
          group.query(
              new KvQuery.RangeByRank(Bytes.utf8("z"), Long.parseLong(words[1]), 10, true, true));
      case "/delrange" -> group.apply(new KvCommand.DeleteRange(name, NameRange.ALL, 1000, false));
      case "/insert", "/seek", "/dt/put", "/dt/delrange", "/dt/count" -> sendToTree(words[0], name);
      default -> assertThat(group.call(words)).as(request).isNotInstanceOf(RedisReply.Error.class);
    }
  }

  private void sendToTree(String route, Bytes name) {
    switch (route) {
      case "/insert" -> {
        TreeCommand insert = new TreeCommand.Insert(TREE, name, VALUE, Optional.of(Fanout.DEFAULT));
        assertThat(apply(insert)).isInstanceOf(TreeResult.Inserted.class);
      }
      case "/dt/put" -> apply(new TreeCommand.Put(TREE, name, VALUE, Optional.empty()));
      case "/dt/delrange" ->
          apply(new TreeCommand.DelRange(TREE, TreeBounds.ALL.within(name, false), 1000, false));
      case "/dt/count" -> ask(new TreeQuery.Count(TREE, TreeBounds.ALL.within(name, false), 1000));
      case "/seek" -> ask(new TreeQuery.Seek(TREE, name));
      default -> throw new IllegalArgumentException(route);
    }
  }

  private TreeResult apply(TreeCommand command) {
    return TreeResultCodec.decode(
        group.apply(Command.of(Family.TREE.id(), TreeCommandCodec.encode(command))));
  }

  private void ask(TreeQuery query) {
    group.ask(new Query(Family.TREE.id(), TreeQueryCodec.encode(query)));
  }

  private void store(KvCommand command) {
    assertThat(group.apply(command)).isInstanceOf(KvResult.Stored.class);
  }

  private <T> T counted(Class<T> type, Object view) {
    InvocationHandler counting =
        (proxy, method, arguments) -> {
          String name = method.getName();
          if (name.equals("commit")) {
            return method.invoke(view, batch);
          }
          if (name.equals("within")) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
          }
          Object result = method.invoke(view, arguments);
          switch (name) {
            case "get", "peek" -> lookups += ofData(arguments[0]);
            case "scan", "scanBackward", "first", "neighbours" -> iterators++;
            case "put", "overwrite", "delete" -> written += ofData(arguments[0]);
            case "newBatch" -> batch = (StorageBatch) result;
            default -> {}
          }
          return result instanceof StorageView ? counted(method.getReturnType(), result) : result;
        };
    return type.cast(
        Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, counting));
  }

  private static int ofData(Object key) {
    return Keyspace.META.range().contains((Bytes) key) ? 0 : 1;
  }
}
