package io.raftwood.bench.torture.workload;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Answers calls about objects like a node, for clients that call one after the other. Now and then
 * it refuses one, or does not say what happened.
 */
final class StoredObjects {
  private static final String OK = "+OK\r\n";
  private static final String NOTHING = "*-1\r\n";
  private static final int REFUSED = 50;
  private static final int DONE_UNTOLD = 53;
  private static final int NOT_DONE_UNTOLD = 59;
  private static final int GIVES_WAY = 5;

  private final Defect defect;
  private final Map<String, Map<String, String>> objects = new HashMap<>();
  private final Map<String, Map<String, String>> hidden = new HashMap<>();
  private final Map<String, Long> ends = new HashMap<>();
  private final List<String> queued = new ArrayList<>();
  private boolean open;
  private boolean watches;
  private int calls;
  private int additions;

  /** What is wrong with it. */
  enum Defect {
    NONE,
    LOSES_AN_ADDITION,
    DOES_WHAT_IT_REFUSES,
    EXPIRES_NEVER,
    EXPIRES_EARLY,
    EXPIRES_IN_PART,
    /** Fields that expire take the others with them. */
    EXPIRES_OTHER_FIELDS,
    /** What has expired is missing for one call only. */
    COMES_BACK,
    /** What was to expire does so, although it was to stay, or was removed and made anew. */
    EXPIRES_NEVERTHELESS
  }

  StoredObjects(Defect defect) {
    this.defect = defect;
  }

  /** The answer to one line. */
  synchronized String response(String line) {
    String call = line.strip();
    if (call.startsWith("WATCH")) {
      watches = true;
      return OK;
    }
    if (call.equals("MULTI")) {
      open = true;
      return OK;
    }
    if (call.equals("EXEC")) {
      return execute();
    }
    if (open) {
      queued.add(call);
      return "+QUEUED\r\n";
    }
    return now(() -> run(call));
  }

  private String execute() {
    List<String> all = List.copyOf(queued);
    boolean changed = watches && calls % GIVES_WAY == 0;
    queued.clear();
    open = false;
    watches = false;
    return now(() -> changed ? NOTHING : list(all.stream().map(this::run).toList()));
  }

  private String now(Supplier<String> work) {
    calls++;
    boolean refused = calls % REFUSED == 0;
    boolean untold = calls % DONE_UNTOLD == 0 || calls % NOT_DONE_UNTOLD == 0;
    boolean done = refused ? defect == Defect.DOES_WHAT_IT_REFUSES : calls % NOT_DONE_UNTOLD != 0;
    String response = done ? work.get() : "";
    if (!refused && !untold) {
      return response;
    }
    // The client ends a connection on which it watches something then.
    watches = false;
    return refused ? "-TRYAGAIN overloaded, nothing was done\r\n" : "-ERR outcome unknown\r\n";
  }

  private String run(String call) {
    String[] arguments = call.split(" ");
    String name = arguments[1];
    if (hidden.containsKey(name)) {
      objects.put(name, hidden.remove(name));
    }
    expire(name);
    Map<String, String> object = objects.computeIfAbsent(name, any -> new TreeMap<>());
    String response =
        switch (arguments[0]) {
          case "HSETNX" -> add(object, arguments[2], arguments[3], true);
          case "SADD" -> add(object, arguments[2], "", true);
          case "HSET" -> add(object, arguments[2], arguments[3], false);
          case "ZADD" ->
              arguments[2].equals("NX")
                  ? add(object, arguments[4], arguments[3], true)
                  : add(object, arguments[3], arguments[2], false);
          case "HDEL", "SREM", "ZREM" -> number(object.remove(arguments[2]) != null);
          case "PEXPIRE", "PERSIST", "DEL" -> ofTheWhole(arguments, object);
          case "HPEXPIRE", "HPERSIST" -> ofBothFields(arguments, object);
          default -> read(arguments, object);
        };
    if (object.isEmpty()) {
      objects.remove(name);
    }
    return response;
  }

  private String add(Map<String, String> object, String element, String value, boolean onlyNew) {
    boolean absent = !object.containsKey(element);
    additions += absent ? 1 : 0;
    boolean lost = absent && additions == 30 && defect == Defect.LOSES_AN_ADDITION;
    if (!lost && (absent || !onlyNew)) {
      object.put(element, value);
    }
    return number(absent);
  }

  private static String read(String[] arguments, Map<String, String> object) {
    return switch (arguments[0]) {
      case "SISMEMBER" -> number(object.containsKey(arguments[2]));
      case "HGET", "ZSCORE" ->
          object.containsKey(arguments[2]) ? text(object.get(arguments[2])) : "$-1\r\n";
      case "SMEMBERS" -> list(object.keySet().stream().map(StoredObjects::text).toList());
      default -> {
        List<String> all = new ArrayList<>();
        object.entrySet().stream()
            .sorted(Comparator.comparingLong(element -> Long.parseLong(element.getValue())))
            .forEach(
                element -> all.addAll(List.of(text(element.getKey()), text(element.getValue()))));
        yield list(all);
      }
    };
  }

  private String ofBothFields(String[] arguments, Map<String, String> object) {
    String code = object.containsKey("a") ? ":1\r\n" : ":-2\r\n";
    ofTheWhole(arguments, object);
    return list(List.of(code, code));
  }

  private String ofTheWhole(String[] arguments, Map<String, String> object) {
    boolean there = !object.isEmpty();
    if (arguments[0].endsWith("PEXPIRE")) {
      long millis = defect == Defect.EXPIRES_EARLY ? 0 : Long.parseLong(arguments[2]);
      ends.put(arguments[1], System.nanoTime() + millis * 1_000_000);
      return number(there);
    }
    if (defect != Defect.EXPIRES_NEVERTHELESS) {
      ends.remove(arguments[1]);
    }
    if (arguments[0].equals("DEL")) {
      object.clear();
    }
    return number(there);
  }

  private void expire(String name) {
    boolean over = ends.containsKey(name) && System.nanoTime() - ends.get(name) >= 0;
    if (!over || defect == Defect.EXPIRES_NEVER) {
      return;
    }
    ends.remove(name);
    if (defect == Defect.EXPIRES_IN_PART) {
      objects.getOrDefault(name, new TreeMap<>()).remove("b");
    } else if (defect == Defect.COMES_BACK && objects.containsKey(name)) {
      hidden.put(name, objects.remove(name));
    } else if (defect != Defect.EXPIRES_OTHER_FIELDS && objects.containsKey(name)) {
      objects.get(name).keySet().removeAll(List.of("a", "b"));
    } else {
      objects.remove(name);
    }
  }

  private static String number(boolean one) {
    return one ? ":1\r\n" : ":0\r\n";
  }

  private static String text(String text) {
    return "$" + text.length() + "\r\n" + text + "\r\n";
  }

  private static String list(List<String> parts) {
    return parts.stream().collect(Collectors.joining("", "*" + parts.size() + "\r\n", ""));
  }
}
