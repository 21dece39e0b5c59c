package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.Scheduler;
import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.google.protobuf.ByteString;
import io.raftwood.raft.jraft.snapshot.ChecksummedSnapshots;
import io.raftwood.raft.jraft.snapshot.IncomingSnapshot;
import io.raftwood.raft.jraft.snapshot.RateLimiter;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copying from a leader that has closed the snapshot after it told what is in it. */
class SnapshotCopyTest {
  private static final String URI = "remote://127.0.0.1:1/7";

  @TempDir Path root;

  private final Set<String> asked = ConcurrentHashMap.newKeySet();
  private final RaftOptions raft = new RaftOptions();

  @Test
  void jraftAsksForEveryFileInVain() throws Exception {
    LocalSnapshotStorage storage = new LocalSnapshotStorage(root.toString(), null, raft);
    storage.init(null);
    LocalSnapshotCopier copier = new LocalSnapshotCopier();
    copier.setStorage(storage);
    copier.init(URI, options());
    copier.start();
    copier.join();
    assertThat(asked).hasSize(5);
  }

  @Test
  void afterOneFailureNothingMoreIsAskedFor() throws Exception {
    ChecksummedSnapshots storage =
        new ChecksummedSnapshots(
            root.toString(),
            raft,
            new IncomingSnapshot(new RateLimiter(System::nanoTime), 1L << 30),
            damage -> {});
    storage.init(null);
    SnapshotCopier copier = storage.startToCopyFrom(URI, options());
    copier.join();
    assertThat(asked).hasSize(1);
    assertThat(copier.getCode()).isEqualTo(RaftError.ENOENT.getNumber());
    assertThat(storage.getLastSnapshotIndex()).as("nothing is kept").isZero();
  }

  /** Retries come at once. */
  private SnapshotCopierOptions options() {
    Scheduler scheduler =
        proxy(
            Scheduler.class,
            (method, arguments) ->
                CompletableFuture.runAsync(
                    (Runnable) arguments[0], Thread.ofPlatform().daemon()::start));
    RaftClientService leader =
        proxy(
            RaftClientService.class,
            (method, arguments) ->
                method.equals("connect")
                    ? true
                    : reply((GetFileRequest) arguments[1], (RpcResponseClosure<?>) arguments[3]));
    return new SnapshotCopierOptions("data-0", leader, scheduler, raft, new NodeOptions());
  }

  private interface Call {
    Object reply(String method, Object... arguments);
  }

  private static <T> T proxy(Class<T> type, Call call) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              call.reply(method.getName(), arguments);
              return method.getReturnType() == boolean.class ? true : null;
            }));
  }

  @SuppressWarnings("unchecked") // a file is asked for
  private Object reply(GetFileRequest request, RpcResponseClosure<?> done) {
    var closure = (RpcResponseClosure<GetFileResponse>) done;
    boolean contents = request.getFilename().equals(Snapshot.JRAFT_SNAPSHOT_META_FILE);
    if (contents) {
      closure.setResponse(GetFileResponse.newBuilder().setEof(true).setData(contents()).build());
    } else {
      asked.add(request.getFilename());
    }
    Status status = contents ? Status.OK() : new Status(RaftError.ENOENT, "Fail to find reader=7");
    return CompletableFuture.runAsync(
        () -> closure.run(status), Thread.ofPlatform().daemon()::start);
  }

  private ByteString contents() {
    LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(raft);
    table.setMeta(SnapshotMeta.newBuilder().setLastIncludedIndex(9).setLastIncludedTerm(1).build());
    for (int i = 0; i < 5; i++) {
      table.addFile("file" + i, LocalFileMeta.getDefaultInstance());
    }
    return ByteString.copyFrom(table.saveToByteBufferAsRemote());
  }
}
