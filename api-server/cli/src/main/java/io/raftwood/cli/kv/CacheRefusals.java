package io.raftwood.cli.kv;

import io.raftwood.cli.client.ApiRefusals;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;

/** The error messages for rejected cache requests. */
final class CacheRefusals implements ApiRefusals {
  private final ApiRefusals others = new KvRefusals();

  @Override
  public CommandFailedException of(ApiRequest request, ApiResponse reply) {
    Target target = request.target();
    switch (reply.errorToken()) {
      case "not-found":
        return new CommandFailedException(
            ExitCode.NOT_FOUND,
            reply.error(),
            target.text() + " does not exist: never written, expired, evicted or deleted");
      case "no-expiry":
        return new CommandFailedException(
            ExitCode.FAILED,
            reply.error(),
            target.text() + " has no time to live: nothing was changed");
      case "wrong-kind":
        return new CommandFailedException(
            ExitCode.FAILED,
            reply.error(),
            target.text()
                + ": the cache holds the other kind under that name: read keys with '"
                + target.command("raftwood kv cache get")
                + "', and hash fields with '"
                + target.command("raftwood kv cache hash get")
                + "'");
      case "not-a-number":
        return new CommandFailedException(
            ExitCode.FAILED,
            reply.error(),
            target.text()
                + ": the value is not a number of that type, nothing was changed; check it with '"
                + target.reading()
                + "', and give DELTA a decimal point for decimals");
      default:
        return others.of(request, reply);
    }
  }
}
