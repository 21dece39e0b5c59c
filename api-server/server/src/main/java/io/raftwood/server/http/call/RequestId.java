package io.raftwood.server.http.call;

import io.raftwood.server.client.Failure;
import io.undertow.util.HeaderMap;
import io.undertow.util.HttpString;
import java.util.regex.Pattern;

/**
 * The ID of a request in its response, the log and the slow log: the client's, or else one
 * generated on first use. For one thread at a time.
 */
public final class RequestId {
  /** The header that carries the ID, in requests and responses. */
  public static final HttpString HEADER = HttpString.tryFromString("X-Request-Id");

  private static final Pattern FORM = Pattern.compile("[A-Za-z0-9._:-]{1,64}");

  private final String given;
  private String made = "";

  private RequestId(String given) {
    this.given = given;
  }

  /** The ID of a request with {@code headers}; a malformed one counts as absent. */
  public static RequestId of(HeaderMap headers) {
    String value = headers.getFirst(HEADER);
    return new RequestId(value != null && FORM.matcher(value).matches() ? value : "");
  }

  /** Whether the client supplied the ID. */
  public boolean isGiven() {
    return !given.isEmpty();
  }

  public String text() {
    if (isGiven()) {
      return given;
    }
    if (made.isEmpty()) {
      made = Failure.newRequestId();
    }
    return made;
  }
}
