package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import java.util.List;

/** A RESP reply. Immutable. */
public sealed interface RedisReply {
  RedisReply OK = new Status("OK");

  RedisReply NIL = new Nil();

  RedisReply NO_ARRAY = new NoArray();

  <R> R dispatch(Handler<R> handler);

  /** A reply that differs between the protocols: a replica does not know the client's. */
  static RedisReply byProtocol(RedisReply resp2, RedisReply resp3) {
    return new Shaped(Shape.BY_PROTOCOL, List.of(resp2, resp3));
  }

  /** The null reply, for a missing key or a condition that did not hold. */
  record Nil() implements RedisReply {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.nil(this);
    }
  }

  /** The null array. */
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
   * @param number may be infinite, but not NaN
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

  /** An array of replies. */
  record Array(List<RedisReply> replies) implements RedisReply {
    public Array {
      replies = EncodedReplies.copyOf(replies);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.array(this);
    }
  }

  /** The aggregate type of a reply. RESP2 clients see an array. */
  enum Shape {
    /** Names, each followed by its value; no name comes twice. */
    MAP,
    /** Names, each followed by its value, in an order that matters. */
    PAIRS,
    /** Members of a set. */
    SET,
    /** Keys, each followed by what it has: a map, but an array of pairs to clients of RESP2. */
    KEYED,
    /** No aggregate: the reply for RESP2, and that for RESP3. */
    BY_PROTOCOL
  }

  /**
   * An aggregate reply other than a plain array.
   *
   * @param replies an even number of them, except in a set
   */
  record Shaped(Shape shape, List<RedisReply> replies) implements RedisReply {
    public Shaped {
      replies = EncodedReplies.copyOf(replies);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.shaped(this);
    }
  }

  /**
   * An error reply; nothing was changed, unless it comes from a script.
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
      BOOLEAN,
      /** A double, which may be NaN. */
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
    R nil(Nil reply);

    R noArray(NoArray reply);

    R number(Number reply);

    R decimal(Decimal reply);

    R bulk(Bulk reply);

    R status(Status reply);

    R array(Array reply);

    R shaped(Shaped reply);

    R error(Error reply);

    R resp3(Resp3 reply);
  }
}
