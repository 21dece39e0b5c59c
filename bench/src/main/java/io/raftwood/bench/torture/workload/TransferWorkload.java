package io.raftwood.bench.torture.workload;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.torture.check.CheckResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The transfer workload, with accounts in one sorted set and thus one group. Each transfer is one
 * transaction: if the first account has enough, it pays two others, and the client's own counter is
 * incremented. It is retried under its idempotency key until its outcome is known. Every atomic
 * read of all accounts must show the same total, and in the end each counter must equal the number
 * of acknowledged transfers.
 */
public final class TransferWorkload implements Workload {
  private static final int ACCOUNTS = 6;
  private static final long BALANCE = 100;
  private static final String TABLE = "\"tb\":\"torture_accounts\",\"val\":\"";

  private final Queue<Transfers> clients = new ConcurrentLinkedQueue<>();
  private final Queue<String> faults = new ConcurrentLinkedQueue<>();
  private final AtomicLong looks = new AtomicLong();

  @Override
  public String name() {
    return "transfer";
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    StringBuilder opening = new StringBuilder();
    for (int account = 0; account < ACCOUNTS; account++) {
      opening.append(raise("call", account(account), BALANCE));
    }
    try (WorkloadClient session = endpoints.session(name(), 98)) {
      Optional<String> id = Optional.of("transfer-open");
      FinalReads.require(
          "/txn",
          () ->
              session.write(session.anyNode(), "/txn", opening.toString(), id).meaning()
                  == KvResponse.Meaning.OK);
    }
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    Transfers client = new Transfers(endpoints.session(name(), number), number);
    clients.add(client);
    return client;
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    for (Transfers client : clients) {
      FinalReads.require(
          "the last transfer of client " + client.number,
          () -> client.transfer.isEmpty() || client.send());
      for (int node = 0; node < endpoints.nodes().size(); node++) {
        int asked = node;
        FinalReads.require("all accounts", () -> client.look(asked));
        FinalReads.require("the counter of " + client.number, () -> client.count(asked));
      }
      client.session.close();
    }
  }

  @Override
  public List<CheckResult> check() {
    String name = "transfer: the same sum in every read, each transfer once";
    long done = clients.stream().mapToLong(client -> client.done.get()).sum();
    return List.of(
        faults.isEmpty()
            ? CheckResult.passed(name, done + " transfers, " + looks + " looks")
            : CheckResult.failed(name, faults.toString()));
  }

  @Override
  public void keep(Path directory) throws IOException {
    Files.write(directory.resolve("transfer.txt"), faults);
  }

  private static String account(int number) {
    return "a" + number;
  }

  private static String raise(String word, String member, long by) {
    return "{\"" + word + "\":\"zadd\"," + TABLE + member + "\",\"opt\":1,\"score\":" + by + "}\n";
  }

  /** A client that transfers and reads the accounts. */
  private final class Transfers implements Client {
    private final WorkloadClient session;
    private final int number;
    private final AtomicLong done = new AtomicLong();
    private volatile Optional<String> transfer = Optional.empty();
    private int ids;

    Transfers(WorkloadClient session, int number) {
      this.session = session;
      this.number = number;
    }

    @Override
    public boolean step() {
      if (transfer.isEmpty() && session.random().nextInt(3) == 0) {
        return look(session.anyNode());
      }
      if (transfer.isEmpty()) {
        ids++;
        transfer = Optional.of(next());
      }
      return send();
    }

    /** Keeps the connections open, since a transfer may be in flight. */
    @Override
    public void close() {}

    private String next() {
      int from = session.random().nextInt(ACCOUNTS);
      int one = 1 + session.random().nextInt(40);
      int other = 1 + session.random().nextInt(40);
      String payer = account(from);
      return "{\"if\":\"zscore\","
          + TABLE
          + payer
          + "\",\"min\":"
          + (one + other)
          + "}\n"
          + raise("then", payer, -one - other)
          + raise("then", account((from + 1) % ACCOUNTS), one)
          + raise("then", account((from + 2) % ACCOUNTS), other)
          + raise("then", counter(), 1);
    }

    private String counter() {
      return "n" + number;
    }

    boolean send() {
      Optional<String> id = Optional.of("transfer-" + number + "-" + ids);
      KvResponse response = session.write(session.anyNode(), "/txn", transfer.orElseThrow(), id);
      if (response.meaning() != KvResponse.Meaning.OK) {
        return false;
      }
      if (lines(response).get(0).getString("branch").equals("then")) {
        done.incrementAndGet();
      }
      transfer = Optional.empty();
      return true;
    }

    /** Reads all accounts at one moment. */
    boolean look(int node) {
      StringBuilder reads = new StringBuilder();
      for (int account = 0; account < ACCOUNTS; account++) {
        reads
            .append("{\"call\":\"zscore\",")
            .append(TABLE)
            .append(account(account))
            .append("\"}\n");
      }
      Optional<long[]> balances = ask(node, reads.toString());
      balances.ifPresent(this::judge);
      return balances.isPresent();
    }

    private void judge(long[] balances) {
      looks.incrementAndGet();
      long sum = 0;
      for (long balance : balances) {
        sum += balance;
        if (balance < 0) {
          faults.add("an account with " + balance);
        }
      }
      if (sum != ACCOUNTS * BALANCE) {
        faults.add("a sum of " + sum + " instead of " + ACCOUNTS * BALANCE);
      }
    }

    boolean count(int node) {
      String read = "{\"call\":\"zscore\"," + TABLE + counter() + "\"}\n";
      Optional<long[]> counted = ask(node, read);
      if (counted.isPresent() && counted.get()[0] != done.get()) {
        faults.add(
            "client " + number + ": " + counted.get()[0] + " transfers, of which it knows " + done);
      }
      return counted.isPresent();
    }

    /** The scores that are read together; 0 where there is none. */
    private Optional<long[]> ask(int node, String reads) {
      KvResponse response = session.write(node, "/txn", reads, Optional.empty());
      return response.meaning() == KvResponse.Meaning.OK
          ? Optional.of(
              lines(response).stream()
                  .skip(1)
                  .mapToLong(line -> line.getLongValue("body"))
                  .toArray())
          : Optional.empty();
    }

    private List<JSONObject> lines(KvResponse response) {
      List<JSONObject> lines = new ArrayList<>();
      try {
        response
            .reply()
            .orElseThrow()
            .text()
            .lines()
            .forEach(line -> lines.add(JSON.parseObject(line)));
      } catch (JSONException e) {
        throw new IllegalStateException("/txn answered no JSON: " + response, e);
      }
      return lines;
    }
  }
}
