package io.raftwood.server.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Users;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import io.raftwood.peer.PeerTransport;
import io.raftwood.server.client.access.OldPasswords;
import io.raftwood.server.client.access.PasswordUse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Asks all nodes whether their clients still use old passwords, and answers them.
 *
 * @param here the use at this node, by salts
 */
public record PasswordSurvey(
    String self,
    Supplier<List<NodeRecord>> nodes,
    PeerTransport transport,
    Function<List<Bytes>, List<PasswordUse>> here)
    implements OldPasswords.Survey, PeerService {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final Layout<Bytes> SALT = f -> f.raw(salt -> salt, PasswordHash.SALT_BYTES);
  private static final Layout<Long> SECONDS = f -> f.counter(seconds -> seconds);
  private static final Layout<PasswordUse> USE =
      f ->
          new PasswordUse(
              f.counter(PasswordUse::connections),
              f.optional(PasswordUse::idleSeconds, SECONDS),
              List.of());
  private static final Layout<List<Bytes>> REQUEST =
      Layout.inFormat(1, f -> f.list(all -> all, SALT, Users.COUNT_MAX));
  private static final Layout<List<PasswordUse>> RESPONSE =
      Layout.inFormat(1, f -> f.list(all -> all, USE, Users.COUNT_MAX));

  @Override
  public CompletableFuture<List<PasswordUse>> of(List<Bytes> salts) {
    CompletableFuture<List<PasswordUse>> sum = CompletableFuture.completedFuture(here.apply(salts));
    for (NodeRecord node : nodes.get()) {
      if (!node.name().equals(self)) {
        sum = sum.thenCombine(ask(node, salts), PasswordSurvey::add);
      }
    }
    return sum;
  }

  private CompletableFuture<List<PasswordUse>> ask(NodeRecord node, List<Bytes> salts) {
    PasswordUse unknown = new PasswordUse(0, Optional.empty(), List.of(node.name()));
    return transport
        .call(node.raft(), PeerMessageKind.PASSWORD_USE, REQUEST.encode(salts), TIMEOUT)
        .thenApply(RESPONSE::decode)
        .exceptionally(failure -> Collections.nCopies(salts.size(), unknown));
  }

  private static List<PasswordUse> add(List<PasswordUse> some, List<PasswordUse> more) {
    return IntStream.range(0, some.size()).mapToObj(i -> some.get(i).plus(more.get(i))).toList();
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    return CompletableFuture.completedFuture(RESPONSE.encode(here.apply(REQUEST.decode(request))));
  }
}
