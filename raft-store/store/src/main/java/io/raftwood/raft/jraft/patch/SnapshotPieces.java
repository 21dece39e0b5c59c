package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.storage.FileService;
import com.alipay.sofa.jraft.storage.io.FileReader;
import com.alipay.sofa.jraft.storage.snapshot.local.SnapshotFileReader;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * JRaft 1.4.1 reads a file of a snapshot 1 KiB at a time and copies its buffer after each read, so
 * a request costs the square of its size. Here each request is one read into one buffer.
 *
 * <p>The last piece of a file states its true size, where JRaft states -1 and ignores the field: by
 * that a receiver knows that it may request large pieces.
 */
public final class SnapshotPieces extends GetFileRequestProcessor {
  /** With its message it stays below half of G1's smallest region, so it is not humongous. */
  public static final int BYTES_MAX = 448 << 10;

  private static final PrivateField<Map<Long, FileReader>> READERS =
      new PrivateField<>(FileService.class, "fileReaderMap");

  /** Weak: JRaft forgets a reader when its copy ends. */
  private static final Map<FileReader, Long> REQUESTS =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final AtomicLong sentBytes = new AtomicLong();

  public SnapshotPieces(Executor executor) {
    super(executor);
  }

  /** How many pieces were requested of the snapshot with this id; 0 once it is closed. */
  public static long requests(long readerId) {
    return REQUESTS.getOrDefault(reader(readerId), 0L);
  }

  /** Bytes of files that were sent since the start. */
  public long sentBytes() {
    return sentBytes.get();
  }

  private static FileReader reader(long id) {
    return READERS.of(FileService.getInstance()).get(id);
  }

  @Override
  public Message processRequest(GetFileRequest request, RpcRequestClosure done) {
    if (!(reader(request.getReaderId()) instanceof SnapshotFileReader snapshot)
        || snapshot.getMetaTable().getFileMeta(request.getFilename()) == null
        || request.getCount() <= 0
        || request.getOffset() < 0) {
      // The list of files, or a request that JRaft rejects.
      return super.processRequest(request, done);
    }
    REQUESTS.merge(snapshot, 1L, Long::sum);
    try {
      return piece(Path.of(snapshot.getPath(), request.getFilename()), request);
    } catch (IOException e) {
      return RpcFactoryHelper.responseFactory()
          .newResponse(defaultResp(), RaftError.EIO, "%s", e.toString());
    }
  }

  private GetFileResponse piece(Path path, GetFileRequest request) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      long left = Math.max(0, file.length() - request.getOffset());
      byte[] piece = new byte[(int) Math.min(left, Math.min(request.getCount(), BYTES_MAX))];
      if (piece.length > 0) {
        file.seek(request.getOffset());
        file.readFully(piece);
      }
      sentBytes.addAndGet(piece.length);
      return GetFileResponse.newBuilder()
          .setData(UnsafeByteOperations.unsafeWrap(piece))
          .setReadSize(piece.length)
          .setEof(piece.length == left)
          .build();
    }
  }
}
