package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.remoting.InvokeContext;
import com.alipay.remoting.exception.DeserializationException;
import com.alipay.remoting.rpc.protocol.RpcRequestCommand;
import com.alipay.remoting.rpc.protocol.RpcResponseCommand;
import io.raftwood.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeerFrameSerializerTest {
  private static final Bytes HEADER = Bytes.of(9, 8);

  private final PeerFrameSerializer serializer = new PeerFrameSerializer();
  private final InvokeContext context = new InvokeContext();

  /** Bolt sends them, and nodes of other builds look for them. */
  @Test
  void theTypesKeepTheirNames() {
    assertThat(PeerFrame.Request.class)
        .hasToString("class io.raftwood.raft.jraft.PeerFrame$Request");
    assertThat(PeerFrame.Response.class)
        .hasToString("class io.raftwood.raft.jraft.PeerFrame$Response");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 127, 128, 255})
  void requestsRoundTripWhateverTheirKind(int kind) throws DeserializationException {
    for (byte[] content : new byte[][] {{}, {0}, {-1, 0, 1}}) {
      RpcRequestCommand sent = requestOf(kind, content);
      serializer.serializeHeader(sent, context);
      serializer.serializeContent(sent, context);
      assertThat(sent.getContent()).hasSize(content.length + 1);
      RpcRequestCommand received = new RpcRequestCommand();
      received.setHeader(sent.getHeader());
      received.setContent(sent.getContent());
      serializer.deserializeContent(received);
      PeerFrame.Request read = (PeerFrame.Request) received.getRequestObject();
      assertThat(read.kind()).isEqualTo(kind);
      assertThat(read.header()).isEqualTo(HEADER);
      assertThat(read.takeContent().toArray()).isEqualTo(content);
    }
  }

  /** Bolt keeps the command until it is answered, which may take as long as the request allows. */
  @Test
  void aRequestThatIsServedHoldsNoneOfItsBytes() throws DeserializationException {
    RpcRequestCommand sent = requestOf(1, new byte[1000]);
    serializer.serializeContent(sent, context);
    assertThat(((PeerFrame.Request) sent.getRequestObject()).takeContent().length()).isZero();
    RpcRequestCommand received = new RpcRequestCommand();
    received.setContent(sent.getContent());
    serializer.deserializeContent(received);
    assertThat(received.getContent()).isEmpty();
    PeerFrame.Request read = (PeerFrame.Request) received.getRequestObject();
    assertThat(read.takeContent().length()).isEqualTo(1000);
    assertThat(read.takeContent().length()).isZero();
  }

  private static RpcRequestCommand requestOf(int kind, byte[] content) {
    return new RpcRequestCommand(new PeerFrame.Request(kind, HEADER, Bytes.wrap(content)));
  }

  @ParameterizedTest
  @CsvSource({"DONE,0", "FAILED,1", "MISADDRESSED,2"})
  void responsesRoundTrip(PeerFrame.Status status, byte tag) throws DeserializationException {
    byte[] content = {5, 6};
    RpcResponseCommand sent = new RpcResponseCommand(new PeerFrame.Response(status, content));
    serializer.serializeContent(sent);
    assertThat(sent.getContent()).startsWith(tag);
    RpcResponseCommand received = new RpcResponseCommand();
    received.setContent(sent.getContent());
    serializer.deserializeContent(received, context);
    PeerFrame.Response read = (PeerFrame.Response) received.getResponseObject();
    assertThat(read.status()).isEqualTo(status);
    assertThat(read.content()).isEqualTo(content);
  }

  @Test
  void aResponseHoldsItsBytesOnce() throws DeserializationException {
    RpcResponseCommand sent =
        new RpcResponseCommand(new PeerFrame.Response(PeerFrame.Status.DONE, new byte[1000]));
    serializer.serializeContent(sent);
    assertThat(sent.getContent()).hasSize(1001);
    assertThat(sent.getResponseObject()).isNull();
    RpcResponseCommand received = new RpcResponseCommand();
    received.setContent(sent.getContent());
    serializer.deserializeContent(received, context);
    assertThat(received.getContent()).isEmpty();
  }

  @Test
  void anEmptyFrameIsRefused() {
    RpcRequestCommand request = new RpcRequestCommand();
    assertThatThrownBy(() -> serializer.deserializeContent(request))
        .isInstanceOf(DeserializationException.class);
    request.setContent(new byte[0]);
    assertThatThrownBy(() -> serializer.deserializeContent(request))
        .isInstanceOf(DeserializationException.class);
    RpcResponseCommand response = new RpcResponseCommand();
    response.setContent(new byte[0]);
    assertThatThrownBy(() -> serializer.deserializeContent(response, context))
        .isInstanceOf(DeserializationException.class);
  }
}
