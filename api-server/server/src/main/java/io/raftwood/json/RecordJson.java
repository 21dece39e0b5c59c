package io.raftwood.json;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONWriter;
import io.raftwood.bytes.Bytes;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Maps Java records to JSON objects and back: a member for each component, in their order. An empty
 * {@link Optional} is an absent member. fastjson2's own binding would sort the members, and
 * generates classes, which takes longer than a whole request of the command line.
 */
public final class RecordJson {
  /** What a missing string is read as. */
  public static final String UNKNOWN = "-";

  private RecordJson() {}

  /** The indented text of records, lists, maps, strings, numbers and booleans. */
  public static Bytes write(Object value) {
    return Bytes.wrap(JSON.toJSONBytes(tree(value), JSONWriter.Feature.PrettyFormat));
  }

  /** The same as {@link #write}, on one line. */
  public static Bytes writeCompact(Object value) {
    return Bytes.wrap(JSON.toJSONBytes(tree(value)));
  }

  /** Null for an empty optional: fastjson2 omits such a member. */
  private static Object tree(Object value) {
    if (value instanceof Optional<?> optional) {
      return optional.map(RecordJson::tree).orElse(null);
    } else if (value instanceof List<?> items) {
      return items.stream().map(RecordJson::tree).toList();
    } else if (value instanceof Map<?, ?> map) {
      Map<Object, Object> members = new LinkedHashMap<>(map);
      members.replaceAll((name, member) -> tree(member));
      return members;
    }
    return value instanceof Record record ? members(record) : value;
  }

  private static Map<Object, Object> members(Record record) {
    Map<Object, Object> members = new LinkedHashMap<>();
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      Object member = tree(get(component, record));
      if (component.isAnnotationPresent(Inline.class) && member instanceof Map<?, ?> inlined) {
        members.putAll(inlined);
      } else {
        members.put(component.getName(), member);
      }
    }
    return members;
  }

  private static Object get(RecordComponent component, Object record) {
    try {
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("not a public record: " + record.getClass(), e);
    }
  }

  /**
   * Reads what fastjson2 has parsed. So that other releases are understood, unknown members are
   * ignored, and missing ones are 0, false, empty or {@link #UNKNOWN}.
   *
   * @throws JSONException if a member has another type
   */
  public static <T extends Record> T read(Object json, Class<T> type) {
    return type.cast(value(json, type));
  }

  /** Reads an array, as {@link #read} does each item. */
  public static <T extends Record> List<T> readList(Object json, Class<T> type) {
    List<?> items = as(json, List.class, List.of());
    return items.stream().map(item -> read(item, type)).toList();
  }

  private static Object value(Object json, Type type) {
    if (type instanceof ParameterizedType container) {
      return container(json, container);
    }
    Class<?> plain = (Class<?>) type;
    if (plain.isRecord()) {
      return record(as(json, Map.class, Map.of()), plain);
    } else if (plain == String.class) {
      return as(json, String.class, UNKNOWN);
    } else if (plain == boolean.class || plain == Boolean.class) {
      return as(json, Boolean.class, false);
    }
    return number(as(json, Number.class, 0), plain);
  }

  private static Object number(Number number, Class<?> type) {
    if (type == int.class || type == Integer.class) {
      return number.intValue();
    } else if (type == long.class || type == Long.class) {
      return number.longValue();
    }
    return number.doubleValue();
  }

  private static Object container(Object json, ParameterizedType type) {
    Type[] arguments = type.getActualTypeArguments();
    Type element = arguments[arguments.length - 1];
    if (type.getRawType() == Optional.class) {
      return Optional.ofNullable(json).map(present -> value(present, element));
    } else if (type.getRawType() == List.class) {
      List<?> items = as(json, List.class, List.of());
      return items.stream().map(item -> value(item, element)).toList();
    }
    Map<?, ?> members = as(json, Map.class, Map.of());
    Map<String, Object> values = new LinkedHashMap<>();
    members.forEach((name, member) -> values.put(name.toString(), value(member, element)));
    return values;
  }

  private static Object record(Map<?, ?> members, Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    for (int i = 0; i < components.length; i++) {
      types[i] = components[i].getType();
      values[i] = value(member(members, components[i]), components[i].getGenericType());
    }
    try {
      return type.getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("not a public record: " + type, e);
    }
  }

  /** An optional record that is inlined is present if any of its members is. */
  private static Object member(Map<?, ?> members, RecordComponent component) {
    if (!component.isAnnotationPresent(Inline.class)) {
      return members.get(component.getName());
    } else if (component.getGenericType() instanceof ParameterizedType optional) {
      RecordComponent[] own =
          ((Class<?>) optional.getActualTypeArguments()[0]).getRecordComponents();
      return Arrays.stream(own).anyMatch(one -> member(members, one) != null) ? members : null;
    }
    return members;
  }

  private static <T> T as(Object json, Class<T> type, T missing) {
    if (json != null && !type.isInstance(json)) {
      throw new JSONException("expected a " + type.getSimpleName() + ", not " + json);
    }
    return json == null ? missing : type.cast(json);
  }
}
