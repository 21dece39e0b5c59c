package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Templates of {@link GenericCalls} for streams, and what of the replies can be compared. */
final class StreamCalls {
  private static final String OF_ENTRIES =
      "xadd $stream $xaddoption*1 $newid $xfields|xadd $stream 0-* $xfields|xadd $stream 1-* f v"
          + "|xadd $stream 1-* f v|xadd $stream 1-* f v|xdel $stream $xid $xid*2";

  /**
   * Redis trims by {@code ~} as its radix tree lies, so only thresholds that remove none or all.
   */
  static final String OF_STREAMS =
      OF_ENTRIES
          + "|xadd $stream $newid $xfields|xtrim $stream $xtrim $xtrim*1|xlen $stream|$xother"
          + "|xrange $stream $xbound $xbound $xcount*2|xrevrange $stream $xbound $xbound $xcount*1"
          + "|xrange $stream - +|xsetid $stream $xid $xsetoption*2|xinfo stream $stream $xfull*1"
          + "|xread $xreadoption*2 streams $stream $xafter"
          + "|xread $xcount*1 STREAMS $stream $stream $xafter $xafter|xread $xreadoption streams s";

  static final String OF_GROUPS =
      OF_ENTRIES
          + "|xadd s 1-* f v|xadd s 1-* f v|xgroup create $stream $group $xfrom $xgroupoption*2"
          + "|xgroup create s g 0 mkstream|xgroup create s g 0 mkstream|$xgroup|$xrare"
          + "|xreadgroup group $group $consumer $xreadoption*2 streams $stream $xnew"
          + "|xreadgroup group g $consumer count 2 streams s >|xreadgroup group g $consumer streams s >"
          + "|xreadgroup group $group $consumer $xcount*1 streams $stream $stream $xnew $xnew"
          + "|xack $stream $group $xid $xid*3|xpending $stream $group"
          + "|xpending $stream $group $xidle*1 $xbound $xbound $xnumber $consumer*1"
          + "|xclaim $stream $group $consumer $xminidle $xid $xid*3 $xclaimoption*2"
          + "|xautoclaim $stream $group $consumer $xminidle $xbound $xautooption*2"
          + "|xinfo groups $stream|xinfo consumers $stream $group|xinfo stream $stream $xfull";

  static final List<String> PARTS =
      List.of(
          "stream=s|s|s|s|s|t",
          "group=g|g|g|g|h",
          "consumer=ann|bob|cy|''",
          "xid=1-$digit|1-$digit|1-$digit|1-$digit|1-$digit|1-1$digit|0-$digit|$digit|$xoddid",
          "xoddid=0-0|2-$digit|01-+2|1-|-1|1-2-3|x|''|-|+|1-$xmax|$xmax-$xmax|18446744073709551616",
          "xmax=18446744073709551615",
          "newid=1-*|1-*|1-*|1-*|0-*|$xid|$xid|2-*|-*|1-1-*",
          "xfields=f v|f v|f v|f v|a 1 b 2 a 3|'' ''|f",
          "xbound=-|-|+|+|$xid|$xid|($xid|(",
          "xnumber=0|1|2|3|10|10|100|-1|$ends",
          "xcount=count $xnumber|count $xnumber|COUNT 2|count|what",
          "xtrim=maxlen $digit|MAXLEN = 1$digit|minid $xid|minid = $xid|maxlen $xnumber|maxlen ~ 1000"
              + "|minid ~ 0|maxlen ~ 0 limit 1000|maxlen 5 limit 5|limit $xnumber|maxlen ~",
          "xaddoption=$xtrim|nomkstream|NOMKSTREAM $xtrim",
          "xsetoption=entriesadded $xadded|maxdeletedid $xid|what|entriesadded",
          "xadded=$digit|1$digit|100|-1|x",
          "xfull=full|full|FULL count $xnumber|full count|what",
          "xafter=$xid|0|0|$|>",
          "xnew=>|>|>|0|0|$xid|$",
          "xfrom=0|0|$|$xid",
          "xreadoption=$xcount|$xcount|noack|group $group ann",
          "xgroupoption=mkstream|MKSTREAM|entriesread $xadded|entriesread -2|what",
          "xgroup=xgroup setid $stream $group $xfrom $xgroupoption*1|xgroup SETID s g 0"
              + "|xgroup createconsumer $stream $group $consumer|xgroup destroy $stream $group"
              + "|xgroup delconsumer $stream $group $consumer",
          "xother=del $stream|del t|sadd t a|copy s t replace|rename t s|type $stream|exists $stream",
          "xrare=$xother|xtrim $stream $xtrim|xlen s|xlen s",
          "xidle=idle 0|idle 1000000|IDLE -1|idle x",
          "xminidle=0|0|0|0|1000000|-1|x",
          "xclaimoption=force|FORCE|justid|idle 5000000|time 1000|time -5|retrycount $xadded"
              + "|lastid $xid|idle x|what|idle",
          "xautooption=justid|$xcount");

  /** They follow from the clock, or from how Redis keeps a stream in memory. */
  private static final Set<RedisReply> OPEN_FIELDS =
      Set.of(name("radix-tree-keys"), name("radix-tree-nodes"), name("idle"), name("seen-time"));

  /** Of a time, only whether it is further back than any round takes is compared. */
  private static final long LONG_AGO_MILLIS = 1_000_000;

  private StreamCalls() {}

  private static RedisReply name(String text) {
    return new RedisReply.Bulk(Bytes.utf8(text));
  }

  /** {@code reply} without the field of consumers that Redis 7.2 has added. */
  static RedisReply withoutNewerFields(RedisReply reply) {
    if (!(reply instanceof RedisReply.Array array)) {
      return reply;
    }
    List<RedisReply> parts = new ArrayList<>(array.replies());
    int at = parts.indexOf(name("inactive"));
    if (at >= 0) {
      parts.subList(at, at + 2).clear();
    }
    return new RedisReply.Array(parts.stream().map(StreamCalls::withoutNewerFields).toList());
  }

  /** {@code reply} without what must differ. */
  static RedisReply comparable(String command, RedisReply reply) {
    if (reply.equals(RedisReply.Error.of("Elements are too large to be stored"))) {
      // Redis may say this when a millisecond has no sequence number left.
      return RedisReply.Error.of(
          "The ID specified in XADD is equal or smaller than the target stream top item");
    }
    if (!(reply instanceof RedisReply.Array array)) {
      return reply;
    }
    List<RedisReply> parts = new ArrayList<>(array.replies());
    for (int i = 0; i < parts.size(); i++) {
      parts.set(i, comparable(command, i > 0 ? parts.get(i - 1) : RedisReply.NIL, parts.get(i)));
    }
    // A pending entry ends with a time and a count.
    int at = parts.size() - 2;
    if ((parts.size() == 3 || parts.size() == 4)
        && parts.get(at) instanceof RedisReply.Number time
        && parts.get(at + 1) instanceof RedisReply.Number) {
      long ago =
          command.equals("xinfo") ? System.currentTimeMillis() - time.number() : time.number();
      parts.set(at, name(ago < LONG_AGO_MILLIS ? "lately" : "long ago"));
    }
    return new RedisReply.Array(parts);
  }

  private static RedisReply comparable(String command, RedisReply field, RedisReply value) {
    if (field.equals(name("lag")) && value instanceof RedisReply.Number lag) {
      return new RedisReply.Number(Math.max(0, lag.number()));
    }
    return OPEN_FIELDS.contains(field) ? RedisReply.OK : comparable(command, value);
  }
}
