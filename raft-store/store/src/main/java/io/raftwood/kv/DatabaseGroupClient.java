package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.slot.RoutingKey;
import java.util.concurrent.CompletableFuture;

/** The client that sends commands and queries of records and trees to one database. */
public final class DatabaseGroupClient implements GroupClient {
  private final int database;
  private final GroupClient client;

  private DatabaseGroupClient(int database, GroupClient client) {
    this.database = database;
    this.client = client;
  }

  public static GroupClient of(int database, GroupClient client) {
    return database == 0 ? client : new DatabaseGroupClient(database, client);
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options) {
    Bytes wrapped = new DatabasePayload(database, command).encode();
    return client.write(key.in(database), DatabasePayload.familyOf(family), wrapped, options);
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    return client.read(key.in(database), DatabasePayload.wrap(database, query), options);
  }
}
