package io.raftwood.redis.machine.set;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.Elements;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.ObjectNames;
import io.raftwood.kv.object.RandomName;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisReply.Shape;
import io.raftwood.redis.machine.command.FoundNames;
import io.raftwood.redis.machine.command.SeededNumbers;
import io.raftwood.redis.machine.command.WorkLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Evaluates one {@link ObjectRead}. Its context has a view of one moment. */
public record ObjectReader(FoundNames names, WorkLimit workLimit)
    implements ObjectRead.Handler<RedisReply> {
  private static final RedisReply END = new RedisReply.Bulk(Bytes.utf8("0"));

  /** The most elements that a scan step examines, except to finish one place. */
  private static final long SCANNED_MAX = 10_000;

  /** The most bytes that a scan step returns, unless it has a single element. */
  private static final long SCANNED_BYTES_MAX = 512 << 10;

  /** A scan step ends after reading this much, matching or not, well within the work limit. */
  private static final long SCAN_READ_BYTES_MAX = 16 << 20;

  @Override
  public RedisReply getFields(ObjectRead.GetFields query) {
    Optional<FoundObject> hash = names.object(query.key(), ObjectType.HASH);
    List<RedisReply> values = new ArrayList<>(query.fields().size());
    for (Bytes field : query.fields()) {
      workLimit.look();
      Optional<Bytes> value = hash.flatMap(found -> found.get(field));
      values.add(value.map(workLimit::reply).orElse(RedisReply.NIL));
    }
    return query.together() ? new RedisReply.Array(values) : values.get(0);
  }

  @Override
  public RedisReply hasElements(ObjectRead.HasElements query) {
    Optional<FoundObject> object = names.object(query.key(), query.type());
    List<RedisReply> replies = new ArrayList<>(query.elements().size());
    for (Bytes element : query.elements()) {
      workLimit.look();
      boolean there = object.filter(found -> found.has(element)).isPresent();
      replies.add(new RedisReply.Number(there ? 1 : 0));
    }
    return query.together() ? new RedisReply.Array(replies) : replies.get(0);
  }

  @Override
  public RedisReply countElements(ObjectRead.CountElements query) {
    return new RedisReply.Number(
        names.object(query.key(), query.type()).map(FoundObject::size).orElse(0L));
  }

  @Override
  public RedisReply fieldLength(ObjectRead.FieldLength query) {
    return new RedisReply.Number(
        names
            .object(query.key(), ObjectType.HASH)
            .flatMap(hash -> hash.get(query.field()))
            .map(Bytes::length)
            .orElse(0));
  }

  @Override
  public RedisReply listElements(ObjectRead.ListElements query) {
    List<RedisReply> parts = new ArrayList<>();
    Optional<FoundObject> object = names.object(query.key(), query.type());
    if (object.isPresent()) {
      workLimit.expect(object.get().storedSize());
      try (Elements elements = object.get().all()) {
        while (elements.next()) {
          workLimit.look();
          if (query.part() != ObjectRead.Part.VALUE) {
            parts.add(workLimit.reply(elements.name()));
          }
          if (query.part() != ObjectRead.Part.NAME) {
            parts.add(workLimit.reply(elements.value()));
          }
        }
      }
    }
    if (query.part() == ObjectRead.Part.BOTH) {
      return new RedisReply.Shaped(Shape.MAP, parts);
    }
    return query.type() == ObjectType.SET
        ? new RedisReply.Shaped(Shape.SET, sorted(parts))
        : new RedisReply.Array(parts);
  }

  private List<RedisReply> sorted(List<RedisReply> members) {
    return IntegerSets.sorted(names.context().level(), members);
  }

  @Override
  public RedisReply chooseElements(ObjectRead.ChooseElements query) {
    Optional<FoundObject> object = names.object(query.key(), query.type());
    if (query.count().isEmpty()) {
      return object
          .map(found -> new RandomElements(found, query.seed(), workLimit).any(1).get(0).name())
          .<RedisReply>map(RedisReply.Bulk::new)
          .orElse(RedisReply.NIL);
    }
    long count = query.count().get();
    List<RedisReply> parts = new ArrayList<>();
    if (object.isPresent()) {
      RandomElements random = new RandomElements(object.get(), query.seed(), workLimit);
      for (RandomElements.Element element :
          count < 0 ? random.any(-count) : random.different(count)) {
        parts.add(new RedisReply.Bulk(element.name()));
        if (query.withValues()) {
          parts.add(value(query.type(), element.value()));
        }
      }
      if (query.type() == ObjectType.SET && count >= object.get().size()) {
        return new RedisReply.Array(sorted(parts));
      }
    }
    return query.withValues()
        ? new RedisReply.Shaped(Shape.PAIRS, parts)
        : new RedisReply.Array(parts);
  }

  private static RedisReply value(ObjectType type, Bytes value) {
    return type == ObjectType.SORTED_SET
        ? new RedisReply.Decimal(ScoreValue.score(value))
        : new RedisReply.Bulk(value);
  }

  /** Scans show scores as text to all clients. */
  private RedisReply scanned(ObjectType type, Bytes value) {
    return workLimit.reply(
        type == ObjectType.SORTED_SET
            ? Bytes.utf8(RedisDoubles.longText(ScoreValue.score(value)))
            : value);
  }

  @Override
  public RedisReply scanElements(ObjectRead.ScanElements query) {
    Optional<FoundObject> object = names.object(query.key(), query.type());
    if (object.isEmpty()) {
      return scanReply(END, List.of());
    }
    // A set may have shrunk during its scan, which then goes on by places.
    boolean small =
        object.get().isOrdered()
            || query.place() == 0 && IntegerSets.isOne(names.context().level(), object.get());
    return small ? scanWhole(object.get(), query) : scan(object.get(), query);
  }

  private static RedisReply scanReply(RedisReply cursor, List<RedisReply> parts) {
    return new RedisReply.Array(List.of(cursor, new RedisReply.Array(parts)));
  }

  /** As in Redis, an object that has an order comes in one step, whatever the count. */
  private RedisReply scanWhole(FoundObject object, ObjectRead.ScanElements query) {
    GlobPattern pattern = new GlobPattern(query.pattern());
    List<RedisReply> parts = new ArrayList<>();
    try (Elements elements = object.all()) {
      while (elements.next()) {
        workLimit.look();
        if (workLimit.matches(pattern, elements.name())) {
          addScanned(parts, query.type(), elements.name(), elements.value());
        }
      }
    }
    return scanReply(END, query.type() == ObjectType.SET ? sorted(parts) : parts);
  }

  private RedisReply scan(FoundObject object, ObjectRead.ScanElements query) {
    GlobPattern pattern = new GlobPattern(query.pattern());
    long wanted = Math.min(query.count(), SCANNED_MAX);
    List<RedisReply> parts = new ArrayList<>();
    RedisReply next = END;
    try (Elements elements = object.from(query.place())) {
      long last = query.place();
      long bytes = 0;
      long read = 0;
      for (long looked = 0; elements.nextStored(); looked++) {
        Bytes name = elements.name();
        Bytes value = elements.value();
        long length = name.length() + (long) value.length();
        boolean enough = looked >= wanted || bytes > 0 && bytes + length > SCANNED_BYTES_MAX;
        boolean tired = read > SCAN_READ_BYTES_MAX && !workLimit.isLegacy();
        if ((enough || tired) && elements.place() != last) {
          next = new RedisReply.Bulk(Bytes.utf8(Long.toString(elements.place())));
          break;
        }
        last = elements.place();
        read += length;
        workLimit.look();
        if (elements.isLive() && workLimit.matches(pattern, name)) {
          bytes += length;
          addScanned(parts, query.type(), name, value);
        }
      }
    }
    return scanReply(next, parts);
  }

  private void addScanned(List<RedisReply> parts, ObjectType type, Bytes name, Bytes value) {
    parts.add(workLimit.reply(name));
    if (type != ObjectType.SET) {
      parts.add(scanned(type, value));
    }
  }

  @Override
  public RedisReply combineSets(ObjectRead.CombineSets query) {
    List<RedisReply> members = new ArrayList<>();
    new SetAlgebra(names, query.keys(), workLimit)
        .forEach(query.operation(), member -> members.add(workLimit.reply(member)));
    return new RedisReply.Shaped(Shape.SET, sorted(members));
  }

  @Override
  public RedisReply countCommon(ObjectRead.CountCommon query) {
    return new RedisReply.Number(
        new SetAlgebra(names, query.keys(), workLimit).countCommon(query.limit()));
  }

  @Override
  public RedisReply listNames(ObjectRead.ListNames query) {
    ObjectNames.Page page =
        ObjectNames.page(
            names.context(), query.slots(), query.after(), query.type(), query.limit());
    List<RedisReply> parts = new ArrayList<>();
    parts.add(page.last().<RedisReply>map(RedisReply.Bulk::new).orElse(RedisReply.NIL));
    page.names().forEach(name -> parts.add(new RedisReply.Bulk(name)));
    return new RedisReply.Array(parts);
  }

  @Override
  public RedisReply pickName(ObjectRead.PickName query) {
    return RandomName.pick(names.context(), new SeededNumbers(query.seed())::next)
        .<RedisReply>map(RedisReply.Bulk::new)
        .orElse(RedisReply.NIL);
  }

  @Override
  public RedisReply countNames(ObjectRead.CountNames query) {
    return new RedisReply.Number(ObjectNames.count(names.context().view()));
  }
}
