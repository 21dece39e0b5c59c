package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.http.call.Parameter;
import io.raftwood.server.http.call.QueryText;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Route;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of one call of a batch as they are read: its name, its body, its idempotency key and
 * its parameters. The {@code val} of a call that takes a body is its body. The parameters of a tree
 * call are its form.
 */
final class BatchFields implements LineFields<BatchLine> {
  private static final String CALL = "call";
  private static final String TREES = "dt/";

  /**
   * Larger values are truncated to this size, which is still enough for the call to reject them.
   */
  private static final int PARAMETER_BYTES_MAX = (2 << 20) + 1;

  /** More than any call accepts; percent-encoding may triple the size. */
  private static final int PARAMETERS_BYTES_MAX = 8 << 20;

  private final Map<String, Route> calls;
  private final List<Parameter> parameters = new ArrayList<>();
  private Optional<String> call = Optional.empty();
  private Optional<Bytes> body = Optional.empty();
  private Optional<Bytes> val = Optional.empty();
  private Optional<Bytes> idempotencyKey = Optional.empty();

  /** For calls of {@code calls}, the endpoints by name. */
  BatchFields(Map<String, Route> calls) {
    this.calls = calls;
  }

  /** A malformed call; the message must be fit for a header. */
  static final class MalformedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MalformedException(String why) {
      super(why, null, false, false);
    }
  }

  @Override
  public boolean isCall(String name) {
    return name.equals(CALL);
  }

  @Override
  public void call(String field, String name) {
    call = only(call, name);
  }

  private static <T> Optional<T> only(Optional<T> before, T value) {
    if (before.isPresent()) {
      throw new MalformedException("a field is given more than once");
    }
    return Optional.of(value);
  }

  @Override
  public void take(String name, Bytes value) {
    switch (name) {
      case "body":
        body = only(body, value);
        break;
      case "val":
        val = only(val, value);
        break;
      case "idempotency-key":
        idempotencyKey = only(idempotencyKey, value);
        break;
      default:
        parameters.add(new Parameter(name, value));
        break;
    }
  }

  @Override
  public BatchLine line(int number) {
    Route route =
        Optional.ofNullable(calls.get(call.orElseThrow(() -> new MalformedException("no call"))))
            .orElseThrow(() -> new MalformedException("no such call in a batch"));
    Optional<String> key =
        idempotencyKey.map(bytes -> new String(bytes.unsafeArray(), StandardCharsets.ISO_8859_1));
    if (route.operation().startsWith(TREES)) {
      if (body.isPresent()) {
        throw new MalformedException("a call on trees has no body");
      }
      return new BatchLine(
          number, route, new RawQuery(""), bounded(), Bytes.EMPTY, key, Optional.empty());
    }
    Bytes content = route.takesBody() ? content() : noContent();
    return new BatchLine(
        number, route, QueryText.of(bounded()), List.of(), content, key, Optional.empty());
  }

  private Bytes content() {
    if (val.isPresent() && body.isPresent()) {
      throw new MalformedException("both body and val");
    }
    return body.or(() -> val).orElse(Bytes.EMPTY);
  }

  private Bytes noContent() {
    if (body.isPresent()) {
      throw new MalformedException("this call has no body");
    }
    val.ifPresent(value -> parameters.add(new Parameter("val", value)));
    return Bytes.EMPTY;
  }

  private List<Parameter> bounded() {
    List<Parameter> bounded = new ArrayList<>(parameters.size());
    long bytes = 0;
    for (Parameter parameter : parameters) {
      Bytes value = parameter.value();
      Bytes kept =
          value.length() > PARAMETER_BYTES_MAX ? value.slice(0, PARAMETER_BYTES_MAX) : value;
      bytes += parameter.name().length() + kept.length();
      if (bytes > PARAMETERS_BYTES_MAX) {
        throw new MalformedException("parameters of more than " + PARAMETERS_BYTES_MAX + " bytes");
      }
      bounded.add(new Parameter(parameter.name(), kept));
    }
    return bounded;
  }
}
