package io.raftwood.change;

import java.util.Locale;

/**
 * The name of a Redis keyspace notification. A name's ordinal is its number in messages between
 * nodes: new ones go to the end, and need a feature level.
 */
public enum EventName {
  DEL('g'),
  EXPIRE('g'),
  PERSIST('g'),
  RENAME_FROM('g'),
  RENAME_TO('g'),
  MOVE_FROM('g'),
  MOVE_TO('g'),
  COPY_TO('g'),
  RESTORE('g'),
  EXPIRED('x'),
  /** {@code FLUSHDB} has removed the key, or all keys if it is empty. Redis has no such event. */
  FLUSHED('-'),
  SET('$'),
  SETRANGE('$'),
  INCRBY('$'),
  INCRBYFLOAT('$'),
  APPEND('$'),
  SETBIT('$'),
  PFADD('$'),
  HSET('h'),
  HINCRBY('h'),
  HINCRBYFLOAT('h'),
  HDEL('h'),
  SADD('s'),
  SREM('s'),
  SPOP('s'),
  SINTERSTORE('s'),
  SUNIONSTORE('s'),
  SDIFFSTORE('s'),
  ZADD('z'),
  ZINCR('z'),
  ZREM('z'),
  ZREMRANGEBYSCORE('z'),
  ZREMRANGEBYRANK('z'),
  ZREMRANGEBYLEX('z'),
  ZPOPMIN('z'),
  ZPOPMAX('z'),
  ZINTERSTORE('z'),
  ZUNIONSTORE('z'),
  ZDIFFSTORE('z'),
  ZRANGESTORE('z'),
  GEORADIUSSTORE('z'),
  GEOSEARCHSTORE('z'),
  LPUSH('l'),
  RPUSH('l'),
  LPOP('l'),
  RPOP('l'),
  LINSERT('l'),
  LSET('l'),
  LREM('l'),
  LTRIM('l'),
  SORTSTORE('l'),
  XADD('t'),
  XTRIM('t'),
  XDEL('t'),
  XSETID('t'),
  XGROUP_CREATE('t'),
  XGROUP_CREATECONSUMER('t'),
  XGROUP_DELCONSUMER('t'),
  XGROUP_DESTROY('t'),
  XGROUP_SETID('t'),
  HEXPIRE('h'),
  HPERSIST('h'),
  HEXPIRED('h'),
  EVICTED('e'),
  JSON_SET('d'),
  JSON_MSET('d'),
  JSON_MERGE('d'),
  JSON_DEL('d'),
  JSON_CLEAR('d'),
  JSON_NUMINCRBY('d'),
  JSON_NUMMULTBY('d'),
  JSON_TOGGLE('d'),
  JSON_STRAPPEND('d'),
  JSON_ARRAPPEND('d'),
  JSON_ARRINSERT('d'),
  JSON_ARRPOP('d'),
  JSON_ARRTRIM('d'),
  BF_RESERVE('d'),
  BF_ADD('d');

  private static final EventName[] BY_NUMBER = values();

  private final char eventClass;
  private final String text;

  EventName(char eventClass) {
    this.eventClass = eventClass;
    String lower = name().toLowerCase(Locale.ROOT);
    this.text = eventClass == 'd' ? lower.replace('_', '.') : lower.replace("xgroup_", "xgroup-");
  }

  /** The name in keyspace notifications. */
  public String text() {
    return text;
  }

  /** The letter that selects it in {@code notify-keyspace-events}; {@code -} if none does. */
  public char eventClass() {
    return eventClass;
  }

  @SuppressWarnings("EnumOrdinal") // EventsTest pins the order.
  int number() {
    return ordinal();
  }

  static boolean isKnown(long number) {
    return number >= 0 && number < BY_NUMBER.length;
  }

  static EventName of(int number) {
    return BY_NUMBER[number];
  }
}
