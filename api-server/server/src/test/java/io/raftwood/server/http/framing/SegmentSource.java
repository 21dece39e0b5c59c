package io.raftwood.server.http.framing;

import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import org.xnio.conduits.StreamSourceConduit;

/** Stands for a socket: each read brings at most what is left of one segment. */
final class SegmentSource {
  private final List<byte[]> segments;
  private int segment;
  private int offset;

  /** Brings {@code segments}, nothing between them, and then the end of the stream. */
  SegmentSource(List<byte[]> segments) {
    this.segments = segments;
  }

  StreamSourceConduit conduit() {
    return (StreamSourceConduit)
        Proxy.newProxyInstance(
            SegmentSource.class.getClassLoader(),
            new Class<?>[] {StreamSourceConduit.class},
            (proxy, method, arguments) ->
                method.getName().equals("read") ? (Object) read((ByteBuffer) arguments[0]) : null);
  }

  private int read(ByteBuffer buffer) {
    if (segment == segments.size()) {
      return -1;
    }
    byte[] now = segments.get(segment);
    if (offset == now.length) {
      segment++;
      offset = 0;
      return 0;
    }
    int count = Math.min(now.length - offset, buffer.remaining());
    buffer.put(now, offset, count);
    offset += count;
    return count;
  }
}
