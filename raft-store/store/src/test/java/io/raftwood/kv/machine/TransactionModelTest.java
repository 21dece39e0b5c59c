package io.raftwood.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.fixtures.KvModel;
import io.raftwood.fixtures.KvModel.Held;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.level.Feature;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.transaction.Expectation;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Condition;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.storage.StorageBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Random transactions against plain maps that are copied before and thrown away when undone. */
class TransactionModelTest {
  private static final long SEED = 20261222;
  private static final int TRANSACTIONS = 6000;
  private static final int PER_RECOUNT = 500;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final KvModel model = new KvModel();
  private final KvSteps steps = new KvSteps(random, model);
  private final InMemoryTablet tablet = new InMemoryTablet("g");
  private final EntryApplier applier = new EntryApplier(List.of(new KvMachine()));
  private final Map<String, Integer> seen = new HashMap<>();
  private long clock = 1_700_000_000_000L;

  /** A condition, and what the model says of it. */
  private record Asked(Condition condition, boolean holds) {}

  @BeforeEach
  void raiseTheLevel() {
    apply(new KernelCommand.RaiseLevel(Feature.RECORDS_BY_NAME.level()).toCommand());
    KvCommand move = new KvCommand.MoveRecords(1);
    apply(Command.of(Family.KV.id(), KvCommandCodec.encode(move)));
  }

  @Test
  void agreesWithPlainMapsThatAreCopiedBefore() {
    for (int i = 1; i <= TRANSACTIONS; i++) {
      clock += random.nextInt(4) == 0 ? 1000L * random.nextInt(5) : 0;
      check(i);
      if (i % PER_RECOUNT == 0) {
        new KvRecount(tablet, model, Feature.RECORDS_BY_NAME.level())
            .check("seed " + SEED + " transaction " + i);
      }
    }
    assertThat(seen).as("%s", seen).containsOnlyKeys("Done", "Refused", "unmet");
    assertThat(seen.values()).allMatch(times -> times > TRANSACTIONS / 20);
  }

  private void check(int number) {
    model.at(applier.position().revision(), clock);
    List<Asked> asked = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      asked.add(condition());
    }
    List<Object> then = calls();
    List<Object> otherwise = calls();
    Transaction transaction =
        new Transaction(
            asked.stream().map(Asked::condition).toList(),
            then.stream().map(TransactionModelTest::step).toList(),
            otherwise.stream().map(TransactionModelTest::step).toList());
    int unmet = 1 + asked.stream().map(Asked::holds).toList().indexOf(false);
    TransactionResult expected = expected(unmet, unmet == 0 ? then : otherwise);
    Command command = Command.of(Family.TRANSACTION.id(), TransactionCodec.encode(transaction));
    assertThat(withoutTimeLeft(TransactionCodec.result(apply(command))))
        .as("seed %d transaction %d %s", SEED, number, transaction)
        .isEqualTo(expected);
    seen.merge(expected.getClass().getSimpleName(), 1, Integer::sum);
    seen.merge("unmet", unmet == 0 ? 0 : 1, Integer::sum);
  }

  /** The model does not tell it. */
  private static TransactionResult withoutTimeLeft(TransactionResult result) {
    return result instanceof TransactionResult.Done done
        ? new TransactionResult.Done(
            done.unmet(), done.results().stream().map(TransactionModelTest::timeless).toList())
        : result;
  }

  private static Bytes timeless(Bytes result) {
    return KvResultCodec.decode(result) instanceof KvResult.Expiring expiring
        ? KvResultCodec.encode(expiring.record())
        : result;
  }

  private Bytes apply(Command command) {
    StorageBatch batch = tablet.newBatch();
    Bytes entry = EntryCodec.encode(clock, List.of(command));
    long index = applier.position().index() + 1;
    Bytes result = applier.apply(batch, index, 1, entry).results().get(0);
    tablet.commit(batch);
    return result;
  }

  private List<Object> calls() {
    List<Object> calls = new ArrayList<>();
    for (int i = random.nextInt(1, 5); i > 0; i--) {
      calls.add(random.nextInt(3) == 0 ? new KvQuery.Get(id()) : steps.command());
    }
    return calls;
  }

  private RecordId id() {
    while (true) {
      if (steps.query() instanceof KvQuery.Get get) {
        return get.id();
      }
    }
  }

  private static Step step(Object call) {
    return call instanceof KvCommand command
        ? new Step(true, Family.KV.id(), KvCommandCodec.encode(command))
        : new Step(false, Family.KV.id(), KvQueryCodec.encode((KvQuery) call));
  }

  private Asked condition() {
    RecordId id = id();
    Optional<Held> held = model.live(id);
    Query query = new Query(Family.KV.id(), KvQueryCodec.encode(new KvQuery.Get(id)));
    boolean wanted = random.nextInt(3) > 0;
    long version = random.nextInt(4);
    Bytes value = held.map(Held::value).filter(same -> random.nextBoolean()).orElse(Bytes.of('7'));
    OptionalLong none = OptionalLong.empty();
    switch (random.nextInt(3)) {
      case 0:
        Expectation versioned =
            new Expectation(OptionalLong.of(version), Optional.empty(), none, none);
        boolean same = held.map(Held::version).orElse(0L) == version;
        return new Asked(new Condition(wanted, query, versioned), same == wanted);
      case 1:
        Expectation valued = new Expectation(none, Optional.of(value), none, none);
        boolean equal = held.map(Held::value).equals(Optional.of(value));
        return new Asked(new Condition(wanted, query, valued), equal == wanted);
      default:
        return new Asked(
            new Condition(wanted, query, Expectation.EXISTS), held.isPresent() == wanted);
    }
  }

  private TransactionResult expected(int unmet, List<Object> calls) {
    KvModel trial = model.copy();
    long revision = applier.position().revision();
    List<Bytes> results = new ArrayList<>();
    for (Object call : calls) {
      revision += call instanceof KvCommand ? 1 : 0;
      KvResult result = reply(trial.at(revision, clock), call);
      if (call instanceof KvCommand command && isRefused(command, result)) {
        return new TransactionResult.Refused(
            unmet, results.size() + 1, KvResultCodec.encode(result));
      }
      results.add(KvResultCodec.encode(result));
    }
    revision = applier.position().revision();
    for (Object call : calls) {
      revision += call instanceof KvCommand ? 1 : 0;
      reply(model.at(revision, clock), call);
    }
    return new TransactionResult.Done(unmet, results);
  }

  private static KvResult reply(KvModel records, Object call) {
    return call instanceof KvCommand command
        ? command.dispatch(records)
        : ((KvQuery) call).dispatch(records);
  }

  private static boolean isRefused(KvCommand command, KvResult result) {
    boolean wanted = command instanceof KvCommand.Delete delete && delete.expectedVersion() != 0;
    return switch (result.getClass().getSimpleName()) {
      case "Stored", "Deleted", "Incremented", "Purged" -> false;
      case "Absent" -> wanted;
      default -> true;
    };
  }
}
