package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Random calls on a few keys of all types, in and between a few databases. */
record DatabaseCalls(SplittableRandom random) {

  private static final List<String> FORMS =
      List.of(
          "select d",
          "select d",
          "move k d",
          "move k d",
          "move k x",
          "move k",
          "copy k k db d",
          "copy k k db d replace",
          "copy k k replace db d db d",
          "copy k k db",
          "copy k k db x",
          "copy k k",
          "set k v",
          "set k w ex 50000",
          "hset k f v",
          "sadd k m",
          "zadd k 1.5 m",
          "expire k 70000",
          "expiretime k",
          "setbit k 9 1",
          "getbit k 9",
          "rename k k",
          "del k",
          "type k",
          "get k",
          "hgetall k",
          "smembers k",
          "zrange k 0 -1 withscores",
          "keys *",
          "dbsize",
          "scan 0 count 1000",
          "eval redis.call('select',ARGV[1]);return(redis.pcall('append',KEYS[1],'s')) 1 k d",
          "eval return{redis.pcall('select',ARGV[1]),redis.pcall('move',KEYS[1],ARGV[2])} 1 k d d",
          "eval_ro redis.pcall('select',ARGV[1]);return(redis.call('type',KEYS[1])) 1 k d");

  private static final List<String> DATABASES = List.of("0", "0", "1", "1", "15", "15", "16");

  List<Bytes> next() {
    int rare = random.nextInt(200);
    String form =
        rare < 3 ? "flushdb" : rare == 3 ? "flushall" : FORMS.get(random.nextInt(FORMS.size()));
    return Stream.of(form.split(" "))
        .map(argument ->
            switch (argument) {
              case "k" -> "k" + random.nextInt(4);
              case "d" -> DATABASES.get(random.nextInt(DATABASES.size()));
              default -> argument;
            })
        .map(Bytes::utf8)
        .toList();
  }
}
