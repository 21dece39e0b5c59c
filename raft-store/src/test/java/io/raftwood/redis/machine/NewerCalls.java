package io.raftwood.redis.machine;

import java.util.List;

/**
 * Commands and options that Redis 7.0 lacks, as templates of {@link GenericCalls}.
 *
 * @param server the program to compare with
 */
record NewerCalls(String name, String server, String template) {
  static final String REDIS = "redis8-server";
  static final String VALKEY = "valkey-server";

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
          "typed=z|z|h|h|s|s|absent",
          "withscore=withscore|WITHSCORE|withscore|withscores",
          "novalues=NOVALUES|match m[1-3]|match novalues|what");
}
