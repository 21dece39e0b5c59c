package io.raftwood.bench.torture.workload;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.torture.check.Findings;
import io.raftwood.bench.torture.check.SlotNames;
import java.util.Optional;

/**
 * A hash or a set to which one client alone adds, and which it counts at every {@code peer} right
 * after each acknowledgment. An addition is repeated until it is acknowledged, so the count is
 * known exactly. All names are in one slot: whichever groups a node hosts, it has all or none.
 */
final class PeerListings {
  /** How many of the last records a listing asks for. */
  private static final int TAIL = 100;

  private final WorkloadClient session;
  private final Findings findings;
  private final boolean hash;
  private final String table;
  private final int slot;
  private int candidate;
  private int acknowledged;

  PeerListings(WorkloadClient session, Findings findings, int owner, boolean hash) {
    this.session = session;
    this.findings = findings;
    this.hash = hash;
    this.table = (hash ? "listed_hash" : "listed_set") + owner;
    this.slot = session.random().nextInt(SlotNames.SLOTS);
  }

  /** Returns whether the addition was acknowledged. */
  boolean step() {
    while (SlotNames.slot(name()) != slot) {
      candidate++;
    }
    String target = hash ? "/hset?tb=" + table + "&key=" + name() : "/sadd?tb=" + table;
    KvResponse added = session.write(session.anyNode(), target, name(), Optional.empty());
    if (added.meaning() != KvResponse.Meaning.OK) {
      return false;
    }
    candidate++;
    acknowledged++;
    int first = session.anyNode();
    for (int i = 0; i < session.size(); i++) {
      count((first + i) % session.size());
    }
    return true;
  }

  private String name() {
    return SlotNames.name("listed", candidate).replace(':', '_');
  }

  /** A stale response proves nothing, nor does an empty one: the node may not host the slot. */
  private void count(int peer) {
    boolean lists = session.random().nextBoolean();
    int offset = lists ? Math.max(0, acknowledged - TAIL) : 0;
    String listing = (hash ? "/hkeys" : "/smembers") + "?offset=" + offset + "&size=" + (TAIL + 1);
    String target = (lists ? listing + "&" : "/stat?") + "tb=" + table + "&peer=" + peer;
    KvResponse response = session.read(session.anyNode(), target);
    if (response.meaning() != KvResponse.Meaning.OK || response.stale()) {
      return;
    }
    String text = response.reply().orElseThrow().text();
    int shown = lists ? JSON.parseArray(text).size() : JSON.parseObject(text).getIntValue("count");
    if (shown > 0) {
      findings.expect(
          offset + shown == acknowledged,
          target + " shows " + (offset + shown) + " of " + acknowledged + " acknowledged records");
    }
  }
}
