package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.slot.SlotRange;
import java.util.List;
import java.util.Optional;

/**
 * A read of a hash or set, or of the elements of any object. Evaluated by {@code ObjectReader},
 * encoded by {@code ObjectReadCodec}.
 */
public sealed interface ObjectRead extends RedisRead.OfObjects {
  <R> R dispatch(Handler<R> handler);

  /**
   * The values of fields: {@code HGET HMGET}.
   *
   * @param together whether they are an array; else there is one field
   */
  record GetFields(Bytes key, List<Bytes> fields, boolean together) implements ObjectRead {
    public GetFields {
      fields = List.copyOf(fields);
    }

    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public boolean isShort() {
      return fields.size() <= RedisLimits.FEW_KEYS;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.getFields(this);
    }
  }

  /**
   * A membership test: {@code HEXISTS SISMEMBER SMISMEMBER}.
   *
   * @param together whether the reply is an array; else there is one element
   */
  record HasElements(ObjectType type, Bytes key, List<Bytes> elements, boolean together)
      implements ObjectRead {
    public HasElements {
      elements = List.copyOf(elements);
    }

    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public boolean isShort() {
      return elements.size() <= RedisLimits.FEW_KEYS;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.hasElements(this);
    }
  }

  /** The number of elements: {@code HLEN SCARD ZCARD}. */
  record CountElements(ObjectType type, Bytes key) implements ObjectRead {
    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public boolean isShort() {
      return true;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.countElements(this);
    }
  }

  /** The length of a field's value: {@code HSTRLEN}. */
  record FieldLength(Bytes key, Bytes field) implements ObjectRead {
    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public boolean isShort() {
      return true;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.fieldLength(this);
    }
  }

  /** What {@link ListElements} shows of an element. */
  enum Part {
    /** The field or member. */
    NAME,
    /** The value. */
    VALUE,
    /** Both. */
    BOTH
  }

  /** All elements: {@code HGETALL HKEYS HVALS SMEMBERS}. */
  record ListElements(ObjectType type, Bytes key, Part part) implements ObjectRead {
    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.listElements(this);
    }
  }

  /**
   * Random elements: {@code HRANDFIELD SRANDMEMBER ZRANDMEMBER}.
   *
   * @param count the number of distinct elements; negative = allow repetitions; empty = the reply
   *     is one element, or nil
   * @param withValues whether the reply includes their values
   * @param seed determines the choice
   */
  record ChooseElements(
      ObjectType type, Bytes key, Optional<Long> count, boolean withValues, long seed)
      implements ObjectRead {
    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.chooseElements(this);
    }
  }

  /**
   * One page of elements: {@code HSCAN SSCAN ZSCAN}.
   *
   * @param place the cursor, 0..2^48 - 1
   * @param pattern filters the fields or members
   * @param count how many elements to examine, from 1; exceeded to finish the last element's place
   */
  record ScanElements(ObjectType type, Bytes key, long place, Bytes pattern, long count)
      implements ObjectRead {
    /** The exclusive upper bound of cursors. */
    public static final long PLACES = 1L << 48;

    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.scanElements(this);
    }
  }

  /** A set operation: {@code SINTER SUNION SDIFF}. */
  record CombineSets(SetOperation operation, List<Bytes> keys) implements ObjectRead {
    public CombineSets {
      keys = List.copyOf(keys);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.combineSets(this);
    }
  }

  /**
   * How many members are in all of the sets: {@code SINTERCARD}.
   *
   * @param limit where to stop counting; 0 = no limit
   */
  record CountCommon(List<Bytes> keys, long limit) implements ObjectRead {
    public CountCommon {
      keys = List.copyOf(keys);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.countCommon(this);
    }
  }

  /**
   * The names of a group's objects by slot. The reply has the last name that was looked at, or nil
   * if nothing follows, and then the names.
   *
   * @param slots whose objects are wanted
   * @param after resumes after this name; empty = from the beginning
   * @param type the type that is wanted; empty = all
   * @param limit how many objects to look at, from 1
   */
  record ListNames(SlotRange slots, Bytes after, Optional<ObjectType> type, int limit)
      implements ObjectRead {
    @Override
    public List<Bytes> keys() {
      return List.of();
    }

    @Override
    public boolean isShort() {
      return true;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.listNames(this);
    }
  }

  /** How many objects the group has, those that have just expired included. */
  record CountNames() implements ObjectRead {
    @Override
    public List<Bytes> keys() {
      return List.of();
    }

    @Override
    public boolean isShort() {
      return true;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.countNames(this);
    }
  }

  /** One of the group's keys and objects, chosen by {@code seed}; nil if there is none. */
  record PickName(long seed) implements ObjectRead {
    @Override
    public List<Bytes> keys() {
      return List.of();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.pickName(this);
    }
  }

  /** One method for each query. */
  interface Handler<R> {
    R getFields(GetFields query);

    R hasElements(HasElements query);

    R countElements(CountElements query);

    R fieldLength(FieldLength query);

    R listElements(ListElements query);

    R chooseElements(ChooseElements query);

    R scanElements(ScanElements query);

    R combineSets(CombineSets query);

    R countCommon(CountCommon query);

    R listNames(ListNames query);

    R countNames(CountNames query);

    R pickName(PickName query);
  }
}
