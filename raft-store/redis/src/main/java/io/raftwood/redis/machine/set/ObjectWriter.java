package io.raftwood.redis.machine.set;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.ObjectWrite.PopMembers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisReply.Shape;
import io.raftwood.redis.machine.command.StoredNames;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.machine.hash.HashWrites;
import java.util.ArrayList;
import java.util.List;

/** Applies one {@link ObjectWrite}. */
public final class ObjectWriter extends HashWrites {
  private static final RedisReply NO = new RedisReply.Number(0);
  private static final RedisReply YES = new RedisReply.Number(1);

  public ObjectWriter(StoredNames names) {
    super(names);
  }

  @Override
  public RedisReply removeElements(ObjectWrite.RemoveElements command) {
    EventName event =
        switch (command.type()) {
          case HASH -> EventName.HDEL;
          case SET -> EventName.SREM;
          case SORTED_SET -> EventName.ZREM;
          case LIST, STREAM, JSON, BLOOM ->
              throw new IllegalArgumentException("its elements have no names");
        };
    return remove(names().object(command.key(), command.type()), command.elements(), event);
  }

  private static RedisReply remove(StoredObject object, List<Bytes> elements, EventName event) {
    long removed = 0;
    if (object.found().isPresent()) {
      for (Bytes element : elements) {
        removed += object.remove(element) ? 1 : 0;
      }
    }
    if (removed > 0) {
      object.save(event);
    }
    return new RedisReply.Number(removed);
  }

  @Override
  public RedisReply addMembers(ObjectWrite.AddMembers command) {
    long added =
        add(names().made(command.key(), ObjectType.SET), command.members(), EventName.SADD);
    return new RedisReply.Number(added);
  }

  private static long add(StoredObject set, List<Bytes> members, EventName event) {
    long added = 0;
    for (Bytes member : members) {
      added += set.put(member, Bytes.EMPTY) ? 1 : 0;
    }
    if (added > 0) {
      set.save(event);
    }
    return added;
  }

  @Override
  public RedisReply popMembers(PopMembers command) {
    StoredObject set = names().object(command.key(), ObjectType.SET);
    boolean one = command.count() == PopMembers.ONE;
    List<Bytes> members =
        set
            .found()
            .map(found -> new RandomElements(found, command.seed(), names().workLimit()))
            .map(random -> random.different(one ? 1 : command.count()))
            .orElse(List.of())
            .stream()
            .map(RandomElements.Element::name)
            .toList();
    remove(set, members, EventName.SPOP);
    List<RedisReply> replies = new ArrayList<>(members.size());
    members.forEach(member -> replies.add(new RedisReply.Bulk(member)));
    if (one) {
      return replies.isEmpty() ? RedisReply.NIL : replies.get(0);
    }
    return new RedisReply.Shaped(
        Shape.SET,
        set.found().isEmpty() ? IntegerSets.sorted(names().context().level(), replies) : replies);
  }

  @Override
  public RedisReply moveMember(ObjectWrite.MoveMember command) {
    StoredObject from = names().object(command.from(), ObjectType.SET);
    if (from.found().isEmpty()) {
      return NO;
    }
    names().object(command.to(), ObjectType.SET);
    if (!from.found().get().has(command.member())) {
      return NO;
    }
    if (!command.from().equals(command.to())) {
      List<Bytes> moved = List.of(command.member());
      remove(from, moved, EventName.SREM);
      add(names().made(command.to(), ObjectType.SET), moved, EventName.SADD);
    }
    return YES;
  }

  @Override
  public RedisReply storeSet(ObjectWrite.StoreSet command) {
    List<Bytes> members = new ArrayList<>();
    WorkLimit workLimit = names().workLimit();
    new SetAlgebra(names().found(), command.sets(), workLimit)
        .forEach(
            command.operation(),
            member -> {
              workLimit.take(member);
              members.add(member);
              return workLimit.mayWrite(members.size());
            });
    if (!workLimit.mayWrite(members.size())) {
      return LimitErrors.MEMBERS_STORED;
    }
    if (members.isEmpty()) {
      names().clear(command.to());
      return NO;
    }
    EventName event =
        switch (command.operation()) {
          case INTERSECTION -> EventName.SINTERSTORE;
          case UNION -> EventName.SUNIONSTORE;
          case DIFFERENCE -> EventName.SDIFFSTORE;
        };
    StoredObject to = new StoredObject(names().context(), command.to());
    to.replace(ObjectType.SET);
    return new RedisReply.Number(add(to, members, event));
  }
}
