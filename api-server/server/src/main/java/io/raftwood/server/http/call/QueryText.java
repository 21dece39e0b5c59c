package io.raftwood.server.http.call;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PercentEncoder;
import java.util.List;

/**
 * Writes parameters as a query string. Some are never decoded, such as the name of a cache hash, so
 * a batch must give them this form to mean what a single request means.
 */
public final class QueryText {
  private static final PercentEncoder ENCODER = PercentEncoder.reserving("%&");

  private QueryText() {}

  /** Percent-encodes only the bytes that would otherwise be misread. */
  public static RawQuery of(List<Parameter> parameters) {
    StringBuilder text = new StringBuilder();
    for (Parameter parameter : parameters) {
      if (text.length() > 0) {
        text.append('&');
      }
      text.append(ENCODER.encode(Bytes.utf8(parameter.name())));
      text.append('=').append(ENCODER.encode(parameter.value()));
    }
    return new RawQuery(text.toString());
  }
}
