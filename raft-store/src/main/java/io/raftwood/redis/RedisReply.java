package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import java.util.List;

/** An answer as RESP knows it. Immutable. */
public sealed interface RedisReply {
  /** The status of what was simply done. */
  RedisReply OK = new Status("OK");

  /** The reply where there is nothing. */
  RedisReply NIL = new Nil();

  /** The reply where there is nothing, and else would be an array. */
  RedisReply NO_ARRAY = new NoArray();

  /** Calls the handler's method for this reply. */
  <R> R dispatch(Handler<R> handler);

  /** There is nothing: no such key, a condition that did not hold. */
  record Nil() implements RedisReply {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.nil(this);
    }
  }

  /** There is nothing, where else an array would be. */
  record NoArray() implements RedisReply {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.noArray(this);
    }
  }

  /** An integer. */
  record Number(long number) implements RedisReply {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.number(this);
    }
  }

  /**
   * A double: a score.
   *
   * @param number may be infinite, but is a number
   */
  record Decimal(double number) implements RedisReply {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.decimal(this);
    }
  }

  /** A string of any bytes; may be empty. */
  record Bulk(Bytes value) implements RedisReply {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.bulk(this);
    }
  }

  /** A short text without line ends, such as {@code OK}. */
  record Status(String text) implements RedisReply {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.status(this);
    }
  }

  /** Several replies. */
  record Array(List<RedisReply> replies) implements RedisReply {
    /** Copies the list. */
    public Array {
      replies = List.copyOf(replies);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.array(this);
    }
  }

  /** What several replies are together. Clients of RESP2 see an array. */
  enum Shape {
    /** Names, each followed by its value; no name comes twice. */
    MAP,
    /** Names, each followed by its value, in an order that matters. */
    PAIRS,
    /** Members of a set. */
    SET,
    /** Keys, each followed by what it has: a map, but an array of pairs to clients of RESP2. */
    KEYED
  }

  /**
   * Several replies that are more than an array.
   *
   * @param replies an even number of them in a map or in pairs
   */
  record Shaped(Shape shape, List<RedisReply> replies) implements RedisReply {
    /** Copies the list. */
    public Shaped {
      replies = List.copyOf(replies);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.shaped(this);
    }
  }

  /**
   * A refusal; nothing was changed, unless a script gives it.
   *
   * @param code what clients look at: {@code ERR}, {@code WRONGTYPE}, {@code CROSSSLOT}
   * @param message what follows the code on the line, without line ends
   */
  record Error(String code, String message) implements RedisReply {
    /** An error of the code {@code ERR}. */
    public static Error of(String message) {
      return new Error("ERR", message);
    }

    /** Code and message, as a client gets them. */
    public String line() {
      return message.isEmpty() ? code : code + " " + message;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.error(this);
    }
  }

  /**
   * A value of a type that only RESP3 has, as scripts and geo commands return it. Clients of RESP2
   * get a number for a boolean, else a string.
   *
   * @param text as RESP3 writes it: {@code t}, {@code 1.5}, {@code txt:hello}
   */
  record Resp3(Type type, Bytes text) implements RedisReply {
    /** Ordinals are part of the format. */
    public enum Type {
      /** True or false. */
      BOOLEAN,
      /** Any double, also one that is not a number. */
      DOUBLE,
      /** An integer of any length. */
      BIG_NUMBER,
      /** A string after three bytes that name its format, and a colon. */
      VERBATIM
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.resp3(this);
    }
  }

  /** One method for each reply. */
  interface Handler<R> {
    /** Handles {@link Nil}. */
    R nil(Nil reply);

    /** Handles {@link NoArray}. */
    R noArray(NoArray reply);

    /** Handles {@link Number}. */
    R number(Number reply);

    /** Handles {@link Decimal}. */
    R decimal(Decimal reply);

    /** Handles {@link Bulk}. */
    R bulk(Bulk reply);

    /** Handles {@link Status}. */
    R status(Status reply);

    /** Handles {@link Array}. */
    R array(Array reply);

    /** Handles {@link Shaped}. */
    R shaped(Shaped reply);

    /** Handles {@link Error}. */
    R error(Error reply);

    /** Handles {@link Resp3}. */
    R resp3(Resp3 reply);
  }
}
