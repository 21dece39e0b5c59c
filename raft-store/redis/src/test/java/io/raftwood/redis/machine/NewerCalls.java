package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisReply;
import java.util.List;

/**
 * Commands and options that Redis 7.0 lacks, as templates of {@link GenericCalls}.
 *
 * @param server the program to compare with
 */
record NewerCalls(String name, String server, String template) {
  static final String REDIS = "redis8-server";
  static final String VALKEY = "valkey-server";

  /** Replies about a key with this prefix must be in the same order, too. */
  static final Bytes ORDERED = Bytes.utf8("ordered:");

  private static final String OF_FIELDS =
      "hset $key $member 1 $member 2 $member 3|hsetex $key $exists*1 $pairs|hincrby $key $member 1"
          + "|hpersist $key $named|hgetdel $key $named|hgetall $key|$hashother";

  private static final String OF_LOCKS =
      "set $key $token|set $key $token|set $key $token ifeq $token $setoption*2|get $key"
          + "|set $key $token $setoption*2 IFEQ $token|persist $key|$seldom";

  /**
   * Redis replies twice to a SET with GET and a digest of the wrong length, and accepts NX or XX
   * after a condition, unlike Valkey. It gets neither.
   */
  static final List<NewerCalls> ALL =
      List.of(
          new NewerCalls(
              "conditions",
              REDIS,
              OF_LOCKS
                  + "|set $key $token $setoption*1 $condition $setoption*1|set $key $token $condition*2"
                  + "|delex $key $condition|delex $key $condition*2|digest $key $token*1"
                  + "|set $key a ifdeq short|delex $key ifdne short"),
          new NewerCalls(
              "conditions of Valkey",
              VALKEY,
              OF_LOCKS
                  + "|delifeq $key $token|delifeq $key $token*2"
                  + "|set $key a ifeq a nx|set $key a xx ifeq a"),
          new NewerCalls(
              "absolute expiries of fields",
              REDIS,
              OF_FIELDS
                  + "|hexpireat $key $second $when*1 $named|hpexpireat $key $milli $when*2 $named $when*1"
                  + "|hsetex $key $exists*1 $at $pairs|hsetex $key $at*2 $pairs $exists*2"
                  + "|hgetex $key $at $named|hgetex $key $at*1 $named $at*1"
                  + "|hexpiretime $key $named|hpexpiretime $key $named|hpexpiretime $key $named"),
          new NewerCalls(
              "relative expiries of fields",
              REDIS,
              OF_FIELDS
                  + "|hexpire $key $span $named|hpexpire $key $span nx $named|hexpire $key $span xx $named"
                  + "|hsetex $key ex $span $pairs|hsetex $key $pairs px $span|hgetex $key ex $span $named"
                  + "|hgetex $key px $span $named|httl $key $named|hpttl $key $named"),
          new NewerCalls(
              "order",
              REDIS,
              "hset $inorder $member 1 $member 2|hsetnx $inorder $member 3|hincrby $inorder $member 1"
                  + "|hdel $inorder $member|copy $inorder $inorder replace|rename $inorder $inorder"
                  + "|hgetall $inorder|hkeys $inorder|hvals $inorder|hrandfield $inorder 9 withvalues"
                  + "|hscan $inorder 0 count 1|hscan $inorder 0 match m[1-4] novalues"
                  + "|sadd $intset $integer $integer*9|sadd $intset $integer|srem $intset $integer"
                  + "|smembers $intset|sscan $intset 0 count 1|srandmember $intset 99|spop $intset 99"
                  + "|sinter $intset $intset|sunion $intset $intset|sdiff $intset $intset"
                  + "|sunionstore $intset $intset $intset|sort $intset by nosort limit 1 5"),
          new NewerCalls(
              "digests",
              REDIS,
              "set $key $bits|append $key $bits|append $key $id$id$id|digest $key|digest $key"
                  + "|setrange $key $size $bits"),
          new NewerCalls(
              "options",
              REDIS,
              "zadd z $digit.5 $member|zadd z inf $member|zrem z $member|del $typed"
                  + "|zrank $typed $member $withscore*2|zrevrank z $member $withscore"
                  + "|hset h $member $digit|hdel h $member"
                  + "|hscan h 0 $novalues*2 count 1000 novalues|hscan $typed 0 novalues count 1000"
                  + "|xadd $stream 1-* f v|xadd $stream 1-* f v|xdel $stream 1-$digit|xtrim $stream maxlen $digit"
                  + "|xread $xcount*1 streams $typed +|xread streams s t + $xafter"
                  + "|xgroup create s g 0|xreadgroup group g ann streams s +"
                  + "|xgroup createconsumer s g $consumer|xinfo consumers s g"));

  static final List<String> PARTS =
      List.of(
          "token=a|a|12|''|ifeq|get",
          "digest=e6c632b61e964e1f|E6C632B61E964E1F|2d06800538d394c2|000000000000000x",
          "condition=ifeq $token|IFNE $token|ifdeq $digest|ifdne $digest|ifeq|what a",
          "setoption=get|GET|get|ex 1000|px 1000000|keepttl|exat 1|ex 0|ex|what",
          "size=$digit|1$digit$digit|2$digit$digit|10$digit$digit|20$digit$digit",
          "named=fields 1 $member|FIELDS 2 $member $member|fields 4 m0 m1 m2 $member|$miscounted",
          "pairs=fields 1 $member $digit|FIELDS 2 $member 1 $member 2|fields 2 m0 3 m1 4|$miscounted",
          "miscounted=fields $digit $member*4|fields 1 m0 fields 1 m1|fields -1 m0 m1|what 1 m0|fields",
          "second=400000000$digit|400000000$digit|400000000$digit|$digit|$badtime",
          "milli=400000000$digit000|4000000000$digit01|70368744177663|$digit|$badtime",
          "span=$digit0000000|1$digit0000000|2$digit0000000|0|$badtime",
          "badtime=-1|soon|70368744177664|9223372036854775807",
          "at=exat $second|PXAT $milli|pxat $milli|keepttl|persist|exat",
          "when=nx|XX|gt|lt",
          "exists=fnx|FXX",
          "hashother=hlen $key|hdel $key $member|hincrbyfloat $key $member 0.5|hsetnx $key $member 1"
              + "|copy $key $key replace|rename $key $key|exists $key|del c|set c text",
          "inorder=ordered:g|ordered:h",
          "intset=ordered:s|ordered:t",
          "integer=$digit|1$digit|-1$digit|9223372036854775807|-9223372036854775808",
          "typed=z|z|h|h|s|s|absent",
          "withscore=withscore|WITHSCORE|withscore|withscores",
          "novalues=NOVALUES|match m[1-3]|match novalues|what");

  /** The reply to {@code HTTL} or {@code HPTTL}, without the time that the calls have taken. */
  static RedisReply rounded(String name, RedisReply.Array times) {
    double unit = name.equals("httl") ? 1e3 : 1e6;
    return new RedisReply.Array(
        times.replies().stream()
            .map(time -> ((RedisReply.Number) time).number())
            .<RedisReply>map(
                time -> new RedisReply.Number(time < 0 ? time : Math.round(time / unit)))
            .toList());
  }
}
