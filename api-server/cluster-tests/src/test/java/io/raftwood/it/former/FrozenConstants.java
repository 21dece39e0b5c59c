package io.raftwood.it.former;

import io.raftwood.level.LevelLimits;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The limits, prices and errors of apply. Their names have no package, so a class can move. */
final class FrozenConstants {
  static final List<String> CLASSES =
      List.of(
          "kv.redis.BloomHeader",
          "kv.KvLimits",
          "kv.machine.Eviction",
          "kv.object.DatabaseFlush",
          "kv.object.PurgeBudget",
          "lua.Budget",
          "raft.TransactionMemory",
          "raft.WorkAccount",
          "raft.machine.EntryBudget",
          "raft.machine.MeteredBatch",
          "raft.machine.RowMemo",
          "raft.transaction.Transaction",
          "redis.LimitErrors",
          "redis.RedisErrors",
          "redis.RedisLimits",
          "redis.json.JsonArithmetic",
          "redis.json.JsonEdit",
          "redis.json.JsonFormat",
          "redis.json.JsonMerge",
          "redis.json.JsonPath",
          "redis.json.JsonValue",
          "redis.json.PathParser",
          "redis.machine.ListingCommands",
          "redis.machine.bloom.BloomFilter",
          "redis.machine.command.FullDiskScript",
          "redis.machine.command.WorkLimit",
          "redis.machine.json.JsonReads",
          "redis.machine.script.FunctionCalls",
          "redis.machine.script.StoredLibraries",
          "redis.machine.script.StoredScripts",
          "redis.script.Library");

  private FrozenConstants() {}

  /** Those of the classes that this build has, and the limits of {@code level}. */
  static Map<String, String> at(int level) throws ReflectiveOperationException {
    Map<String, String> values = new TreeMap<>();
    for (String name : CLASSES) {
      if (exists(name)) {
        Class<?> type = Class.forName("io.raftwood." + name);
        for (Field field : type.getDeclaredFields()) {
          if (Modifier.isStatic(field.getModifiers()) && isFrozen(field)) {
            field.setAccessible(true);
            values.put(type.getSimpleName() + "." + field.getName(), oneLine(field.get(null)));
          }
        }
      }
    }
    if (exists("level.LevelLimits")) {
      for (RecordComponent limit : LevelLimits.class.getRecordComponents()) {
        Object value = limit.getAccessor().invoke(LevelLimits.of(level));
        values.put("LevelLimits." + limit.getName(), oneLine(value));
      }
    }
    return values;
  }

  /** {@code LimitErrors.FORMER} has the texts of level 6. */
  private static boolean isFrozen(Field field) {
    return field.getType().isPrimitive()
        || field.getType().isRecord()
        || field.getName().equals("FORMER");
  }

  private static boolean exists(String name) {
    return FrozenConstants.class.getResource("/io/raftwood/" + name.replace('.', '/') + ".class")
        != null;
  }

  private static String oneLine(Object value) {
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream().map(FrozenConstants::oneLine).sorted().toList().toString();
    }
    return value.toString().replace('\n', ' ');
  }
}
