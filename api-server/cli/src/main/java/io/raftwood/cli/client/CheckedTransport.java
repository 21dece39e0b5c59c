package io.raftwood.cli.client;

import io.raftwood.client.transport.Exchange;
import io.raftwood.client.transport.HttpTransport;
import io.raftwood.client.transport.Request;
import io.raftwood.client.transport.Response;
import io.raftwood.client.transport.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The transport of a command, which throws the {@link LevelCheck}'s refusal. Thread-safe. */
final class CheckedTransport implements Transport {
  private final Transport http;
  private final LevelCheck check;

  CheckedTransport(Identity identity, LevelCheck check) {
    Map<String, String> headers = new HashMap<>();
    headers.put(LevelCheck.HEADER, "?");
    identity.authorization().ifPresent(header -> headers.put("Authorization", header));
    this.http = new HttpTransport("cli", headers, identity.encryption());
    this.check = check;
  }

  @Override
  public Response send(String endpoint, Request request, Duration limit) throws IOException {
    if (request.hasBody()) {
      Optional<Response> unavailable = check.beforeWrite(endpoint, prober(endpoint, limit));
      return unavailable.isPresent()
          ? unavailable.get()
          : unchecked(endpoint, request, limit).complete();
    }
    // A read does no harm, and its response may spare the check a request.
    Response response = unchecked(endpoint, request, limit).complete();
    check.afterRead(endpoint, prober(endpoint, limit));
    return response;
  }

  /** Opens a stream, which only reads. */
  @Override
  public Exchange open(String endpoint, Request request, Duration limit) throws IOException {
    Exchange exchange = unchecked(endpoint, request, limit);
    try {
      check.afterRead(endpoint, prober(endpoint, limit));
      return exchange;
    } catch (IOException | RuntimeException e) {
      exchange.abort();
      throw e;
    }
  }

  private LevelCheck.Node prober(String endpoint, Duration limit) {
    return uri -> unchecked(endpoint, Request.get(uri), limit).complete();
  }

  private Exchange unchecked(String endpoint, Request request, Duration limit) throws IOException {
    Exchange exchange = http.open(endpoint, request, limit);
    check.heard(endpoint, exchange.head().number(LevelCheck.HEADER).orElse(0));
    return exchange;
  }
}
