package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The transaction workload: each client sends random transactions on its own keys, so that a {@link
 * TransactionModel} predicts every response. A transaction is retried under its idempotency key
 * until it gets a response, and some once more: that must change nothing, and get an equal
 * response.
 */
public final class TransactionWorkload implements Workload {
  private static final int IN_ONE_STEP = 20;
  private static final int REPEATED_ONE_IN = 10;

  private final Queue<Transactions> clients = new ConcurrentLinkedQueue<>();
  private final Queue<String> wrong = new ConcurrentLinkedQueue<>();
  private final AtomicLong responded = new AtomicLong();
  private final AtomicLong repeated = new AtomicLong();

  @Override
  public String name() {
    return Workloads.TXN;
  }

  @Override
  public int clientsAlone() {
    return 8;
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    Transactions client = new Transactions(endpoints.session(name(), number), number);
    clients.add(client);
    return client;
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    for (Transactions client : clients) {
      client.finish();
    }
  }

  @Override
  public List<CheckResult> check() {
    String name = "txn: every response matches the model";
    if (!wrong.isEmpty()) {
      return List.of(CheckResult.failed(name, wrong.size() + " differ, first " + wrong.peek()));
    }
    return List.of(
        responded.get() == 0
            ? CheckResult.unknown(name, "none was answered")
            : CheckResult.passed(name, responded + " transactions, " + repeated + " repetitions"));
  }

  @Override
  public void keep(Path directory) throws IOException {
    Files.write(directory.resolve("txn-wrong.txt"), wrong);
  }

  private final class Transactions implements Client {
    private final WorkloadClient session;
    private final String prefix;
    private final TransactionModel model;
    private TransactionModel.Asked open;
    private long id;

    Transactions(WorkloadClient session, int number) {
      this.session = session;
      this.prefix = "torture-txn-" + number + "-";
      this.model = new TransactionModel(prefix, session.random());
      this.open = model.next();
    }

    @Override
    public boolean step() {
      for (int i = 0; i < IN_ONE_STEP; i++) {
        boolean told = send(session.anyNode());
        if (!told || session.random().nextInt(REPEATED_ONE_IN) == 0) {
          repeated.incrementAndGet();
          return told;
        }
        responded.incrementAndGet();
        begin(model.next());
      }
      return true;
    }

    private void begin(TransactionModel.Asked next) {
      open = next;
      id++;
    }

    private boolean send(int node) {
      Optional<List<String>> response =
          session
              .write(node, "/txn", open.body(), Optional.of(prefix + id))
              .reply()
              .filter(reply -> reply.status() == 200 || reply.status() == 409)
              .map(TransactionModel::summary);
      response
          .filter(lines -> !lines.equals(open.response()))
          .ifPresent(lines -> wrong.add(lines + " to " + open));
      return response.isPresent();
    }

    void finish() throws IOException {
      try (session) {
        FinalReads.require(open.body(), () -> send(session.anyNode()));
        for (int node = 0; node < session.size(); node++) {
          int asked = node;
          begin(model.look());
          FinalReads.require("the keys " + prefix, () -> send(asked));
        }
      }
    }

    /** Keeps the connections open for {@link #finish}. */
    @Override
    public void close() {}
  }
}
