package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Random calls of generic commands, with the extreme and wrong arguments to which Redis gives the
 * same reply. A template is one of several alternatives between {@code |}. In it, {@code $name}
 * stands for a template of {@link #PARTS}, and {@code *n} after that for up to n of them.
 */
record GenericCalls(SplittableRandom random, String template) {
  static final String OF_BITS =
      "set $key $bits|set $key $bits|set $key $bits ex 1000|del $key|sadd $key a|get $key|get $key"
          + "|persist $key|getbit $key $offset|setbit $key $near $bit|bitcount $key"
          + "|bitcount $key $index $index $unit*1|bitpos $key $bit $index*2"
          + "|bitpos $key $bit $index $index $unit|bitop $operator $key $key $key*2"
          + "|bitfield $key $operation*4|bitfield $key overflow $overflow $operation $operation"
          + "|bitfield_ro $key get $type $offset $operation*1";

  /** Redis caches a count in bytes 8 to 15, and does not see all damage when it adds. */
  static final String OF_HYPERLOGLOGS =
      "pfadd $key $id*3|pfadd $key $id*20|pfadd $key $id*900|pfcount $key|pfcount $key"
          + "|pfcount $source $source $source*2|pfmerge $key $source*3|getrange $key 0 7"
          + "|getrange $key 16 200|del $key|del $key|$seldom|set sparse $sparse"
          + "|setrange dense 0 HYLL\0\0\0\0|setrange dense 12303 \1|setrange dense 1$digit$digit $bits";

  /**
   * Redis' searches miss members on the edges of the grid, near the poles and thousands of
   * kilometers away, so only the key that is never searched has the first, and none has the others.
   */
  static final String OF_GEO =
      "geoadd few $addoption*2 $place $member|geoadd few $place $member $place $member"
          + "|geoadd many $located $located*30|$geoother"
          + "|geoadd rim $edge $member|zadd rim $score $member"
          + "|geopos $anykey $member*3|geohash $anykey $member*3"
          + "|geodist $anykey $member $member $length*1|zrange $anykey 0 -1 withscores"
          + "|zrange out 0 -1 withscores"
          + "|georadius $geokey $place $radius $length $radiusoption*3"
          + "|georadius_ro $geokey $place $radius $length $radiusoption*3"
          + "|georadiusbymember $geokey $member $radius $length $radiusoption*3"
          + "|georadiusbymember_ro $geokey $member $radius $length $radiusoption*3"
          + "|geosearch $geokey $from $shape $searchoption*3|geosearch many $shape $from $geooption*3"
          + "|GEOSEARCH $geokey $searchpart $searchpart $searchpart*2"
          + "|geosearch $geokey $from $shape $any"
          + "|geosearchstore out $geokey $from $shape $searchoption*2";

  /**
   * Redis has an order of its own for an unsorted set, and for equal texts of BY. After a number
   * that is out of range it rejects valid ones too, so there is none.
   */
  static final String OF_SORT =
      "sadd set $numeric $numeric*4|zadd zset $digit $numeric $digit $numeric|$sortother"
          + "|set w$digit $weight|hset h$digit f $weight|sort $sortkey $sortoption*3"
          + "|sort_ro $sortkey $sortoption*3|sort $sortkey by $pattern $order*1 $get*2 $limit*1"
          + "|sort zset by constant $sortoption*3|sort $sortkey by w* alpha $order*1 get w* $limit*1"
          + "|sort_ro $sortkey store out|rpush list $numeric $numeric*4|lrange out 0 -1|type out"
          + "|sort $sortkey $sortoption*2 store $sortinto $get*1|sort list by constant $sortoption*3"
          + "|sort $sortkey by constant $sortoption*2 store out";

  static final String OF_LISTS =
      "lpush $list $item $item*3|rpush $list $item $item*3|rpush $list $item $item*30"
          + "|lpushx $list $item*2|rpushx $list $item*2|lpop $list $many*1|rpop $list $many*1"
          + "|lmpop 1 $list $end $popcount*1|lmpop 2 $list $list $end $popcount*2"
          + "|lmpop $many $list $end|lmove $list $list $end $end|rpoplpush $list $list"
          + "|llen $list|lindex $list $index|lrange $list $index $index|lrange $list 0 -1"
          + "|lrange $list 0 -1|lpos $list $item $posoption*3|lset $list $index $item"
          + "|linsert $list $side $item $item|lrem $list $index $item|lrem $list -$digit $item"
          + "|ltrim $list $index $index|ltrim $list $digit -$digit|$listother";

  /** Outside of transactions and scripts Redis would wait, so this is not among {@link #ALL}. */
  static final String OF_BLOCKING =
      "rpush $list $item $item*3|rpush $list $item|zadd $list $digit $item|$listother"
          + "|blpop $list $list*2 $many|brpop $list $many|bzpopmin $list $list*2 $many"
          + "|bzpopmax $list $many|blmpop $many 2 $list $list $end $popcount*1"
          + "|bzmpop $many 1 $list min $popcount*1|bzmpop 0 $many $list max"
          + "|blmove $list $list $end $end $many|brpoplpush $list $list $many";

  static final String OF_LCS =
      "set $key $text|append $key $text|append $key $text|$seldom|lcs $key $key"
          + "|lcs $key $key $lcsoption*3|lcs $key $key idx $lcsoption*2";

  static final List<String> ALL =
      List.of(OF_BITS, OF_HYPERLOGLOGS, OF_GEO, OF_SORT, OF_LCS, OF_LISTS);

  private static final String ENDS =
      "9223372036854775807|-9223372036854775808|-9223372036854775807|9223372036854775808"
          + "|4611686018427387904|2147483648|-2147483649|4294967296|x";

  private static final String STALE = "HYLL\1\0\0\0\0\0\0\0\0\0\0\u0080";

  private static final Map<String, String> PARTS =
      parts(
          "key=a|b|c",
          "digit=0|1|2|3|4|5|6|7|8|9",
          "seldom=del $key|sadd $key a|set $key HYLL|expire $key 1000|persist $key|persist $key",
          "ends=" + ENDS,
          "bits=''|\0|\u00ff|\u00ff\u00ff\u00ff|\0\0\0\1|\u00ff\u00f0\0|foobar|12345|$id",
          "bit=0|1|0|1|0|1|0|1|2|-1",
          "index=$digit|$digit|-1|-2|-1$digit|-3$digit|1$digit|4$digit|$ends",
          "unit=bit|BIT|bit|byte|nibble",
          "near=$digit|$digit|1$digit|6$digit|1000|-1|4294967296",
          "offset=$near|$near|#$digit|#|#-1|4294967295|#67108864|$ends",
          "operator=and|AND|or|xor|not|nand",
          "type=i$digit|u$digit|i1$digit|u3$digit|i8|u8|i63|i64|i64|u63|u63|u6$digit|I8|i",
          "overflow=wrap|sat|SAT|fail|fail|never",
          "operand=$index|$ends|127|128|-128|-129|255|256|-4611686018427387905",
          "operation=get $type $offset|set $type $near $operand|set $type #$digit $operand"
              + "|incrby $type $near $operand|incrby $type 0 $operand|overflow $overflow",
          "source=$key|$key|$key|sparse|dense|absent",
          "sparse=" + STALE + "$runs",
          "runs=\u007f\u00ff|\u007f\u00fb\u00ff|\u0083\u007f\u00fb|\u007f\u00fe|\u007f\u00ff\0"
              + "|\u007f\u00fd\u0083|\u007f\u00ff\u007f\u00ff|\u007f|\u0080",
          "geokey=few|few|few|many|many|absent|other",
          "anykey=$geokey|$geokey|rim",
          "geoother=del few|del many|set other a|set out a ex 1000|persist out|type out",
          "member=m0|m1|m2|m3|m4|m5",
          "located=$point $id|$point $id|$point $id|$point $member",
          "place=$point|$point|$point|$point|$point|$point|$point|$outside",
          "edge=180 85.05112878|-180 -85.05112878|0 0|180 0|-180 0|13 85.05112878|1e-300 0x10",
          "outside=180.0000001 0|0 -85.06|-1e-9 90|inf -inf|1e300 1|nan 1|1 x|1e999 0",
          "score=0|1|-1|0.5|4503599627370496|1e17|1e19|1e30|-1e30|inf|-inf|3479099956230698",
          "addoption=nx|XX|ch|ch",
          "length=m|km|km|km|KM|mi|mi|ft|m|km|km|km|mi|mi|ft|yd",
          "radius=$digit|1$digit.5|$digit00|$digit00|$digit$digit$digit|$far",
          "far=0|-1|inf|1e308|1e-300|nan|x|20037|40075",
          "geooption=asc|DESC|withdist|withhash|withcoord|count $digit|count 1$digit"
              + "|asc|desc|withdist|$geowrong",
          "any=any|count $digit any|any count 1$digit asc",
          "geowrong=count $ends|count|what",
          "radiusoption=$geooption|$geooption|$geooption|$geooption|store out|storedist out",
          "searchoption=$geooption|$geooption|$geooption|$geooption|$geooption|storedist",
          "from=frommember $member|fromlonlat $place",
          "shape=byradius $radius $length|bybox $radius $radius $length",
          "searchpart=$from|$shape|$from|$shape|$geooption|store out",
          "sortkey=set|set|zset|zset|zset|list|list|absent|w1",
          "sortinto=out|out|out|list|w1",
          "sortother=del set|del zset|del set zset list|sadd set $weight|sadd w$digit a|set h$digit 1",
          "numeric=$digit|$digit|$digit|$digit|-$digit|$digit.0|1e$digit",
          "weight=$numeric|$numeric|$numeric|$numeric|$numeric|$numeric|$numeric|$odd",
          "odd=''|inf|-inf|nan|0x1f|\t1|1\t|\t|abc|+.5",
          "pattern=w*|w*|h*->f|h*->g|h*->|w*->f|*|h*|w**",
          "order=asc|desc|DESC",
          "get=get #|get $pattern|get constant",
          "limit=limit $digit $digit|limit 1 2|limit $index $index",
          "sortoption=$order|alpha|$get|$limit",
          "list=a|a|a|b|b|c",
          "item=x|y|z|x|y|''|$digit",
          "many=0|1|2|3|1$digit|-1|$ends",
          "end=left|right|LEFT|right|left|right|middle",
          "side=before|after|BEFORE|after|beside",
          "popcount=count 2|COUNT $many|count|what 1",
          "posoption=rank $index|rank -$digit|count $many|count 0|maxlen $many|rank",
          "listother=del $list|set c v|sadd c m|type $list|rename $list $list|get $list"
              + "|copy $list $list replace|expire $list 1000|persist $list|hlen $list|dbsize",
          "text=''|$letter$letter$letter|$letter$letter$letter$letter$letter$letter$letter",
          "letter=a|c|g|t",
          "lcsoption=len|IDX|withmatchlen|withmatchlen|minmatchlen 2|minmatchlen $index");

  private static final Pattern PART = Pattern.compile("\\$([a-z]+)(?:\\*(\\d+))?");

  /** Around which positions lie: a city, the date line, the far north and south, the origin. */
  private static final double[][] REGIONS = {
    {13.4, 38.1}, {180, -17}, {20, 66}, {-70, -62}, {0, 0}
  };

  /** A missing word makes other errors in these, and no call whose reply is open. */
  private static final Pattern DAMAGED = Pattern.compile("(bit|geo|lcs|lpos|lm|[lr]pop|linsert).*");

  private static Map<String, String> parts(String... own) {
    return Stream.of(List.of(own), StreamCalls.PARTS, NewerCalls.PARTS)
        .flatMap(List::stream)
        .map(part -> part.split("=", 2))
        .collect(Collectors.toMap(part -> part[0], part -> part[1]));
  }

  List<Bytes> next() {
    List<String> arguments = new ArrayList<>(List.of(expand(template).split(" +", 0)));
    if (DAMAGED.matcher(arguments.get(0)).matches()
        && arguments.size() > 2
        && random.nextInt(15) == 0) {
      int at = random.nextInt(2, arguments.size());
      switch (random.nextInt(3)) {
        case 0 -> arguments.removeLast();
        case 1 -> arguments.set(at, "what");
        default -> arguments.add("what");
      }
    }
    return arguments.stream()
        .map(argument ->
            Bytes.wrap(argument.replace("''", "").getBytes(StandardCharsets.ISO_8859_1)))
        .toList();
  }

  private String expand(String alternatives) {
    String[] all = alternatives.split("\\|", 0);
    return PART.matcher(all[random.nextInt(all.length)])
        .replaceAll(found -> {
          int count =
              found.group(2) == null ? 1 : random.nextInt(Integer.parseInt(found.group(2)) + 1);
          return Matcher.quoteReplacement(
              Stream.generate(() -> part(found.group(1)))
                  .limit(count)
                  .collect(Collectors.joining(" ")));
        });
  }

  private String part(String name) {
    return switch (name) {
      case "id" ->
          Long.toHexString(random.nextLong() >>> random.nextInt(40)).repeat(random.nextInt(1, 3));
      case "point" -> point();
      default -> expand(PARTS.get(name));
    };
  }

  private String point() {
    double[] region = REGIONS[random.nextInt(REGIONS.length)];
    double spread = List.of(0.01, 1.0, 4.0, 90.0).get(random.nextInt(4));
    double longitude = region[0] + random.nextDouble(-spread, spread);
    double latitude =
        spread > 4 ? random.nextDouble(-70, 70) : region[1] + random.nextDouble(-spread, spread);
    return String.format(
        Locale.ROOT, "%.7f %.7f", longitude > 180 ? longitude - 360 : longitude, latitude);
  }
}
