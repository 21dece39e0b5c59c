package io.raftwood.raft.jraft.snapshot;

import static io.raftwood.raft.jraft.snapshot.StoredSnapshots.TABLE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.google.protobuf.Message;
import com.sun.management.ThreadMXBean;
import io.raftwood.raft.CopyProgress;
import io.raftwood.raft.jraft.patch.SnapshotPieces;
import io.raftwood.storage.SnapshotManifest;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From one replica's stored snapshots to another's, without a network. */
class SnapshotDownloadTest {
  private static final int PIECE = SnapshotPieces.BYTES_MAX;

  /** JRaft logs the address of who asks. */
  private static final RpcRequestClosure CALL =
      new RpcRequestClosure(
          (RpcContext)
              Proxy.newProxyInstance(
                  RpcContext.class.getClassLoader(),
                  new Class<?>[] {RpcContext.class},
                  (proxy, method, arguments) -> "follower"));

  @TempDir Path root;

  private final List<GetFileRequest> requests = new ArrayList<>();
  private GetFileRequestProcessor server = new SnapshotPieces(Runnable::run);
  private Function<GetFileRequest, Status> network = request -> Status.OK();
  private StoredSnapshots leader;
  private StoredSnapshots follower;
  private LocalSnapshotStorage receiver;

  @BeforeEach
  void store() throws IOException {
    leader = new StoredSnapshots(root.resolve("leader"));
    leader.save(9, 1, 2, 3);
    restartFollower();
  }

  @Test
  void aSnapshotComesInLargePiecesAndItsProgressIsKnown() throws Exception {
    List<CopyProgress> seen = new ArrayList<>();
    network =
        request -> {
          follower.incoming.progress().ifPresent(seen::add);
          return Status.OK();
        };
    assertCopied(3 * TABLE_BYTES);
    assertThat(requests).hasSize(2 + 3 * 3);
    assertThat(seen)
        .startsWith(new CopyProgress(0, 3 * TABLE_BYTES))
        .contains(new CopyProgress(TABLE_BYTES, 2 * TABLE_BYTES));
    assertThat(follower.incoming.progress()).isEmpty();
    assertThat(follower.incoming.takeVerified(9)).isTrue();
  }

  @Test
  void aLeaderWithPlainJraftIsAskedForSmallPieces() throws Exception {
    server = new GetFileRequestProcessor(Runnable::run);
    assertCopied(3 * TABLE_BYTES);
    assertThat(requests).allMatch(request -> request.getCount() == 128 << 10);
  }

  @Test
  void onlyTwoCopiesOfANodeHaveLargePiecesInFlight() throws Exception {
    assertThat(follower.incoming.windows().tryAcquire(2)).isTrue();
    assertCopied(3 * TABLE_BYTES);
    assertThat(requests).allMatch(request -> request.getCount() == 128 << 10);
  }

  @Test
  void aFollowerWithPlainJraftCopiesFromThePatch() throws Exception {
    receiver = new LocalSnapshotStorage(root.resolve("plain").toString(), null, new RaftOptions());
    receiver.init(null);
    assertThat(copy().isOk()).isTrue();
    assertThat(SnapshotManifest.verify(root.resolve("plain/snapshot_9/tablet")).files()).hasSize(3);
  }

  @Test
  void jraftCopiesAPieceManyTimesOverAndThePatchOnce() throws IOException {
    try (SnapshotReader reader = leader.storage.open()) {
      long id = SnapshotSource.Address.parse(reader.generateURIForCopy()).orElseThrow().readerId();
      GetFileRequest request =
          GetFileRequest.newBuilder()
              .setReaderId(id)
              .setFilename("tablet/0.sst")
              .setOffset(0)
              .setCount(PIECE)
              .build();
      assertThat(allocated(new GetFileRequestProcessor(Runnable::run), request))
          .isGreaterThan(100L * PIECE);
      assertThat(allocated(server, request)).isLessThan(2L * PIECE);
      assertThat(SnapshotPieces.requests(id)).isEqualTo(2);
      GetFileRequest unlisted = request.toBuilder().setFilename("raftwood.seal").build();
      assertThat(server.processRequest(unlisted, CALL)).isInstanceOf(ErrorResponse.class);
    }
  }

  private static long allocated(GetFileRequestProcessor processor, GetFileRequest request) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    processor.processRequest(request, CALL);
    long before = threads.getCurrentThreadAllocatedBytes();
    processor.processRequest(request, CALL);
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  @Test
  void anInterruptedCopyResumesWithinAFileAfterARestart() throws Exception {
    interruptInSecondTable();
    assertCopied(2 * TABLE_BYTES - PIECE);
  }

  @Test
  void keptFilesCountByTheirContentNotByTheirNames() throws Exception {
    interruptInSecondTable();
    leader.save(12, 7, 8, 1);
    assertCopied(2 * TABLE_BYTES);
  }

  @Test
  void keptFilesThatWereDamagedMeanwhileAreFetchedAgain() throws Exception {
    interruptInSecondTable();
    try (Stream<Path> kept = Files.list(follower.storage.partialCopy())) {
      for (Path file : kept.toList()) {
        StoredSnapshots.flipBit(file);
      }
    }
    assertCopied(4 * TABLE_BYTES - PIECE);
  }

  @Test
  void filesOfTheOwnSnapshotAreNotFetchedUnlessTheyAreDamaged() throws Exception {
    follower.save(5, 3, 2, 4);
    StoredSnapshots.flipBit(follower.tablet().resolve("1.sst"));
    assertCopied(2 * TABLE_BYTES);
  }

  /** JRaft loads no copy that is cancelled at its end, and later keeps it in place of a new one. */
  @Test
  void aSecondCopyDoesNotVouchForTheStoredOneWithItsIndex() throws Exception {
    assertCopied(3 * TABLE_BYTES);
    StoredSnapshots.flipBit(follower.tablet().resolve("1.sst"));
    assertThat(copy().isOk()).isTrue();
    assertThat(follower.incoming.takeVerified(9)).isFalse();
  }

  @Test
  void anOwnSnapshotDeletesAPartialCopy() throws Exception {
    interruptInSecondTable();
    follower.save(5, 1);
    assertThat(follower.storage.partialCopy()).doesNotExist();
  }

  @Test
  void aLostRequestIsRepeated() throws Exception {
    network = request -> requests.size() == 4 ? new Status(RaftError.ETIMEDOUT, "") : Status.OK();
    assertCopied(3 * TABLE_BYTES);
  }

  /** EIO, which the leader reports of a missing file, would end the follower. */
  @ParameterizedTest
  @ValueSource(strings = {"flipped", "cut", "missing", "manifest"})
  void whatIsDamagedAtTheLeaderIsRejected(String how) throws Exception {
    Path table = leader.tablet().resolve("1.sst");
    switch (how) {
      case "flipped" -> StoredSnapshots.flipBit(table);
      case "cut" -> Files.write(table, new byte[PIECE]);
      case "missing" -> Files.delete(table);
      default -> StoredSnapshots.flipBit(table.resolveSibling(SnapshotManifest.FILE_NAME));
    }
    assertThat(copy().getCode()).isEqualTo(ChecksummedSnapshots.REFUSED);
    assertThat(follower.storage.getLastSnapshotIndex()).isZero();
  }

  @Test
  void aCopyThatWaitsForTheLeaderEndsWhenItIsCancelled() throws Exception {
    CompletableFuture<Void> asked = new CompletableFuture<>();
    SnapshotCopier copier =
        start("remote://127.0.0.1:1/7", (request, done) -> asked.complete(null));
    asked.join();
    copier.close();
    assertThat(copier.getRaftError()).isEqualTo(RaftError.ECANCELED);
    assertThat(copier.getReader()).isNull();
  }

  @Test
  void transfersShareOneRateAndIdleTimeEarnsNothing() {
    long[] now = {0};
    RateLimiter limiter = new RateLimiter(() -> now[0]);
    IncomingSnapshot one = new IncomingSnapshot(limiter, 1000);
    IncomingSnapshot other = new IncomingSnapshot(limiter, 1000);
    assertThat(List.of(one.reserve(500), other.reserve(1000), one.reserve(1)))
        .containsExactly(0L, 500_000_000L, 1_500_000_000L);
    now[0] = 60_000_000_000L;
    assertThat(List.of(one.reserve(500), one.reserve(500))).containsExactly(0L, 500_000_000L);
  }

  private void interruptInSecondTable() throws Exception {
    network =
        request ->
            request.getFilename().endsWith("1.sst") && request.getOffset() > 0
                ? new Status(RaftError.ENOENT, "the leader has closed the snapshot")
                : Status.OK();
    assertThat(copy().getRaftError()).isEqualTo(RaftError.ENOENT);
    assertThat(follower.storage.getLastSnapshotIndex()).isZero();
    network = request -> Status.OK();
    restartFollower();
  }

  private void restartFollower() {
    follower = new StoredSnapshots(root.resolve("follower"));
    receiver = follower.storage;
  }

  private void assertCopied(long receivedBytes) throws Exception {
    Status status = copy();
    assertThat(status.isOk()).as("%s", status).isTrue();
    assertThat(follower.storage.getLastSnapshotIndex())
        .isEqualTo(leader.storage.getLastSnapshotIndex());
    assertThat(SnapshotManifest.verify(follower.tablet()).files())
        .isEqualTo(SnapshotManifest.read(leader.tablet()).files());
    assertThat(follower.incoming.receivedBytes()).isEqualTo(receivedBytes);
    assertThat(follower.storage.partialCopy()).doesNotExist();
  }

  private Status copy() throws Exception {
    try (SnapshotReader reader = leader.storage.open();
        SnapshotCopier copier = start(reader.generateURIForCopy(), this::serve)) {
      copier.join();
      return copier.copy();
    }
  }

  private void serve(GetFileRequest request, RpcResponseClosure<GetFileResponse> done) {
    requests.add(request);
    Message response = server.processRequest(request, CALL);
    if (response instanceof ErrorResponse error) {
      done.run(new Status(error.getErrorCode(), "failed"));
    } else {
      done.setResponse((GetFileResponse) response);
      done.run(network.apply(request));
    }
  }

  private interface Leader {
    void getFile(GetFileRequest request, RpcResponseClosure<GetFileResponse> done);
  }

  @SuppressWarnings("unchecked") // only files are asked for
  private SnapshotCopier start(String uri, Leader source) {
    RaftClientService client =
        (RaftClientService)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {RaftClientService.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("connect")) {
                    return true;
                  }
                  source.getFile(
                      (GetFileRequest) arguments[1],
                      (RpcResponseClosure<GetFileResponse>) arguments[3]);
                  return null;
                });
    return receiver.startToCopyFrom(
        uri, new SnapshotCopierOptions("g", client, null, new RaftOptions(), new NodeOptions()));
  }
}
