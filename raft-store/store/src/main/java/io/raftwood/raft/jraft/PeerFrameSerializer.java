package io.raftwood.raft.jraft;

import com.alipay.remoting.CustomSerializer;
import com.alipay.remoting.CustomSerializerManager;
import com.alipay.remoting.InvokeContext;
import com.alipay.remoting.exception.DeserializationException;
import com.alipay.remoting.rpc.RequestCommand;
import com.alipay.remoting.rpc.ResponseCommand;
import com.alipay.remoting.rpc.protocol.RpcRequestCommand;
import com.alipay.remoting.rpc.protocol.RpcResponseCommand;
import com.alipay.remoting.serialization.SerializerManager;
import io.raftwood.bytes.Bytes;
import java.util.Arrays;
import java.util.List;

/**
 * The serializer of peer frames: one byte (kind, or status), then the content. Bolt retains its
 * commands for a while, so content that is no longer needed is dropped: it may be large.
 */
public final class PeerFrameSerializer implements CustomSerializer {
  private static final byte[] NOTHING = new byte[0];
  private static final List<PeerFrame.Status> STATUSES =
      List.of(PeerFrame.Status.DONE, PeerFrame.Status.FAILED, PeerFrame.Status.MISADDRESSED);

  /** Has Bolt write and read frames by this class, and no other objects, in the whole process. */
  public static void install() {
    SerializerManager.addSerializer(SerializerManager.Hessian2, new DenyAllSerializer());
    PeerFrameSerializer frames = new PeerFrameSerializer();
    CustomSerializerManager.registerCustomSerializer(PeerFrame.Request.class.getName(), frames);
    CustomSerializerManager.registerCustomSerializer(PeerFrame.Response.class.getName(), frames);
  }

  @Override
  public <T extends RequestCommand> boolean serializeHeader(T request, InvokeContext context) {
    request.setHeader(frameOf(request).header().unsafeArray());
    return true;
  }

  private static PeerFrame.Request frameOf(RequestCommand request) {
    return (PeerFrame.Request) ((RpcRequestCommand) request).getRequestObject();
  }

  @Override
  public <T extends ResponseCommand> boolean serializeHeader(T response) {
    return false;
  }

  @Override
  public <T extends RequestCommand> boolean deserializeHeader(T request) {
    return false;
  }

  @Override
  public <T extends ResponseCommand> boolean deserializeHeader(T response, InvokeContext context) {
    return false;
  }

  @Override
  public <T extends RequestCommand> boolean serializeContent(T request, InvokeContext context) {
    PeerFrame.Request frame = frameOf(request);
    request.setContent(prefixed(frame.kind(), frame.takeContent().unsafeArray()));
    return true;
  }

  @Override
  public <T extends ResponseCommand> boolean serializeContent(T response) {
    RpcResponseCommand command = (RpcResponseCommand) (ResponseCommand) response;
    PeerFrame.Response frame = (PeerFrame.Response) command.getResponseObject();
    response.setContent(prefixed(STATUSES.indexOf(frame.status()), frame.content()));
    command.setResponseObject(null);
    return true;
  }

  @Override
  public <T extends RequestCommand> boolean deserializeContent(T request)
      throws DeserializationException {
    byte[] content = checked(request.getContent());
    Bytes header = request.getHeader() == null ? Bytes.EMPTY : Bytes.wrap(request.getHeader());
    ((RpcRequestCommand) (RequestCommand) request)
        .setRequestObject(new PeerFrame.Request(kind(content), header, Bytes.wrap(tail(content))));
    request.setContent(NOTHING);
    return true;
  }

  @Override
  public <T extends ResponseCommand> boolean deserializeContent(T response, InvokeContext context)
      throws DeserializationException {
    byte[] content = checked(response.getContent());
    ((RpcResponseCommand) (ResponseCommand) response)
        .setResponseObject(new PeerFrame.Response(status(content[0] & 0xff), tail(content)));
    response.setContent(NOTHING);
    return true;
  }

  private static PeerFrame.Status status(int tag) {
    return tag < STATUSES.size() ? STATUSES.get(tag) : PeerFrame.Status.FAILED;
  }

  /** The kind of the request in {@code frame}, which is not empty. */
  static int kind(byte[] frame) {
    return frame[0] & 0xff;
  }

  /** The beginning of the content of {@code frame}: at most {@code bytes}. */
  static Bytes head(byte[] frame, int bytes) {
    return Bytes.wrap(Arrays.copyOfRange(frame, 1, Math.min(frame.length, 1 + bytes)));
  }

  private static byte[] prefixed(int first, byte[] content) {
    byte[] all = new byte[content.length + 1];
    all[0] = (byte) first;
    System.arraycopy(content, 0, all, 1, content.length);
    return all;
  }

  private static byte[] checked(byte[] content) throws DeserializationException {
    if (content == null || content.length == 0) {
      throw new DeserializationException("empty peer frame");
    }
    return content;
  }

  private static byte[] tail(byte[] content) {
    return Arrays.copyOfRange(content, 1, content.length);
  }
}
