package io.raftwood.redis.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Values;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisReply.Shape;
import java.util.List;

/** Converts the reply of a command to the value that {@code redis.call} returns. */
record ReplyToLua(Budget budget, boolean resp3) implements RedisReply.Handler<Object> {
  static LuaTable table(Budget budget, String field, Object value) {
    LuaTable table = new LuaTable(budget, 0, 1);
    table.put(field, value);
    return table;
  }

  @Override
  public Object nil(RedisReply.Nil reply) {
    return resp3 ? null : Boolean.FALSE;
  }

  @Override
  public Object noArray(RedisReply.NoArray reply) {
    return resp3 ? null : Boolean.FALSE;
  }

  @Override
  public Object number(RedisReply.Number reply) {
    return (double) reply.number();
  }

  @Override
  public Object decimal(RedisReply.Decimal reply) {
    return resp3 ? table(budget, "double", reply.number()) : budget.format(reply.number(), 17);
  }

  @Override
  public Object bulk(RedisReply.Bulk reply) {
    return string(reply.value());
  }

  @Override
  public Object status(RedisReply.Status reply) {
    return table(budget, "ok", string(Bytes.utf8(reply.text())));
  }

  @Override
  public Object error(RedisReply.Error reply) {
    LuaTable error = table(budget, "err", string(Bytes.utf8(reply.line())));
    error.put("ignore_error_stats_update", true);
    return error;
  }

  @Override
  public Object resp3(RedisReply.Resp3 reply) {
    if (reply.type() == RedisReply.Resp3.Type.BOOLEAN) {
      boolean holds = reply.text().at(0) == 't';
      return resp3 ? Boolean.valueOf(holds) : number(new RedisReply.Number(holds ? 1 : 0));
    }
    if (reply.type() != RedisReply.Resp3.Type.DOUBLE) {
      throw new IllegalArgumentException("only scripts give such replies, and none calls another");
    }
    return resp3
        ? table(budget, "double", Double.parseDouble(reply.text().toUtf8()))
        : string(reply.text());
  }

  @Override
  public Object array(RedisReply.Array reply) {
    return sequence(reply.replies());
  }

  @Override
  public Object shaped(RedisReply.Shaped reply) {
    List<RedisReply> parts = reply.replies();
    if (reply.shape() == Shape.BY_PROTOCOL) {
      return parts.get(resp3 ? 1 : 0).dispatch(this);
    }
    return aggregate(reply.shape(), parts);
  }

  private Object aggregate(Shape given, List<RedisReply> parts) {
    if (!resp3 && given != Shape.KEYED) {
      return sequence(parts);
    }
    Shape shape = resp3 ? given : Shape.PAIRS;
    LuaTable table = new LuaTable(budget);
    int stride = shape == Shape.SET ? 1 : 2;
    for (int i = 0; i < parts.size(); i += stride) {
      budget.step(stride);
      switch (shape) {
        case SET -> table.put(parts.get(i).dispatch(this), true);
        case PAIRS -> table.put(i / 2 + 1, sequence(parts.subList(i, i + 2)));
        default -> table.put(parts.get(i).dispatch(this), parts.get(i + 1).dispatch(this));
      }
    }
    if (shape == Shape.PAIRS) {
      return table;
    }
    return table(budget, shape == Shape.SET ? "set" : "map", table);
  }

  private LuaTable sequence(List<RedisReply> replies) {
    budget.step(replies.size());
    LuaTable table = new LuaTable(budget, replies.size(), 0);
    for (int i = 0; i < replies.size(); i++) {
      table.put(i + 1, replies.get(i).dispatch(this));
    }
    return table;
  }

  private String string(Bytes value) {
    return budget.string(Values.string(value.unsafeArray()));
  }
}
