package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The calls of a {@link SampleLog} for JSON, Bloom filters and functions. */
record SampleCalls(SplittableRandom random) {
  private static final String OF_DOCUMENTS =
      "json.set $key $ DOCUMENT|json.set $key . DOCUMENT|json.set $key PATH VALUE $exists*1"
          + "|json.mset $key PATH VALUE $key PATH VALUE|json.merge $key PATH VALUE"
          + "|json.get $key PATH|json.get $key indent _ newline / space - PATH PATH"
          + "|json.mget $key $key PATH|json.del $key PATH|json.forget $key PATH"
          + "|json.arrappend $key PATH VALUE VALUE|json.arrinsert $key PATH $index VALUE"
          + "|json.arrindex $key PATH VALUE $index*2|json.arrlen $key PATH"
          + "|json.arrpop $key PATH $index*1|json.arrtrim $key PATH $index $index"
          + "|json.clear $key PATH|json.numincrby $key PATH $weight|json.nummultby $key PATH $weight"
          + "|json.objkeys $key PATH|json.objlen $key PATH|json.resp $key PATH"
          + "|json.strappend $key PATH VALUE|json.strlen $key PATH|json.toggle $key PATH"
          + "|json.type $key PATH|json.debug memory $key PATH|$seldom|copy $key $key replace"
          + "|dump $key|memory usage $key";

  private static final String OF_FILTERS =
      "bf.reserve $key 0.0$digit $many|bf.reserve $key 0.001 $digit expansion $many"
          + "|bf.reserve $key $weight 1$digit nonscaling|bf.add $key $item|bf.madd $key $id $id*30"
          + "|bf.insert $key capacity $many error 0.$digit items $item*3"
          + "|bf.insert $key nocreate items $id|bf.exists $key $item|bf.mexists $key $item $id*3"
          + "|bf.card $key|bf.info $key|bf.info $key filters|bf.scandump $key 0|del $key|del $key"
          + "|$seldom|copy $key $key replace|dump $key|memory usage $key";

  private static final String OF_FUNCTIONS =
      "function load LIBRARY|function load replace LIBRARY|function load replace LIBRARY"
          + "|function delete $key|function list|function list libraryname $key withcode"
          + "|function stats|function dump|fcall $key 1 $key $item|fcall $key 1 $key $item"
          + "|fcall $key $many $key|fcall_ro $key 1 $key|fcall_ro read_$key 1 $key|del $key";

  private static final String DOCUMENT =
      "{\"a\":[1,2.50,\"x\",{\"b\":true}],\"b\":{\"a\":\"\\u00e9\",\"c\":null},\"n\":-7,\"t\":false}";

  private static final List<String> PATHS =
      List.of(
          ("$ . $.a .a $.a $.n n $.t $.b $.b.a $.new $..a $..b $.* $..*"
                  + " $.a[0] .a[-1] $.a[1:3] $.a[0,2] $.a[*] $['b'] $.a[?(@>1)] $..[?(@.b==true)] $.absent.x $.a[")
              .split(" ", 0));

  private static final List<String> VALUES =
      List.of(
          "1 -0.0 1e300 \"x\" \"\" true null [] [1,[2]] {} {\"a\":null,\"z\":1} {".split(" ", 0));

  private static final List<String> BODIES =
      List.of(
          "return redis.call('rpush', keys[1], #args)",
          "redis.call('set', keys[1], 1) error('failed')",
          "return redis.pcall('json.set', keys[1], '$', cjson.encode(args))",
          "global = 1",
          "return {redis.REDIS_VERSION, redis.call('type', keys[1])}",
          "return (");

  static List<Supplier<List<Bytes>>> of(SplittableRandom random) {
    SampleCalls calls = new SampleCalls(random);
    return Stream.of(OF_DOCUMENTS, OF_DOCUMENTS, OF_FILTERS, OF_FUNCTIONS)
        .map(template -> new GenericCalls(random, template))
        .<Supplier<List<Bytes>>>map(kind -> () -> kind.next().stream().map(calls::fill).toList())
        .toList();
  }

  /** Most of these are refused. */
  static Stream<List<Bytes>> atLimits() {
    return Stream.of(
            List.of("json.set", "deep", "$", "[".repeat(100) + "]".repeat(100)),
            List.of("json.set", "deep", "$", "[".repeat(200) + "]".repeat(200)),
            List.of("json.set", "deep", "$" + "[0]".repeat(90), "[".repeat(90) + "]".repeat(90)),
            List.of("json.del", "deep", "$" + ".a".repeat(40_000)),
            List.of("json.set", "wide", "$", "[" + "0,".repeat(600_000) + "0]"),
            List.of("json.numincrby", "wide", "$[*]", "1"),
            List.of("json.set", "wide", "$[0:40]", '"' + "v".repeat(1 << 20) + '"'),
            List.of("bf.reserve", "huge", "0.01", "" + (1L << 30)),
            List.of("bf.add", "huge", "item"),
            List.of("bf.reserve", "huger", "0.01", "" + ((1L << 30) + 1)),
            List.of("bf.reserve", "huger", "0.01", "1", "expansion", "32769"),
            List.of("function", "load", library("endless", "while true do end", "")),
            List.of("function", "load", library("big", "local s = ('x'):rep(2^25)", "")),
            List.of("function", "load", library("n".repeat(1025), "", "")),
            List.of("function", "flush"))
        .map(call -> call.stream().map(Bytes::utf8).toList());
  }

  /** With a function of its own name, and one that may only read. */
  static String library(String name, String topLevel, String body) {
    return """
    #!lua name=%1$s
    %2$s
    local function run(keys, args) %3$s end
    redis.register_function('%1$s', run)
    redis.register_function{function_name = 'read_%1$s', callback = run, flags = {'no-writes'}}\
    """
        .formatted(name, topLevel, body);
  }

  private Bytes fill(Bytes word) {
    return switch (word.toUtf8()) {
      case "DOCUMENT" -> Bytes.utf8(DOCUMENT);
      case "PATH" -> Bytes.utf8(any(PATHS));
      case "VALUE" -> Bytes.utf8(any(VALUES));
      case "LIBRARY" -> Bytes.utf8(library(any(List.of("a", "b", "c")), "", any(BODIES)));
      default -> word;
    };
  }

  private String any(List<String> all) {
    return all.get(random.nextInt(all.size()));
  }
}
