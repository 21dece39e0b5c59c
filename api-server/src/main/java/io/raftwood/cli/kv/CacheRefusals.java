package io.raftwood.cli.kv;

import io.raftwood.cli.call.ApiRefusals;
import io.raftwood.cli.call.CallReply;
import io.raftwood.cli.call.CallRequest;
import io.raftwood.cli.call.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;

/** What is said when a request on the cache was refused. */
final class CacheRefusals implements ApiRefusals {
  private final ApiRefusals others = new KvRefusals();

  @Override
  public CommandFailedException of(CallRequest request, CallReply reply) {
    Target target = request.target();
    switch (reply.errorToken()) {
      case "not-found":
        return new CommandFailedException(
            ExitCode.NOT_FOUND,
            reply.error(),
            target.text() + " does not exist: never put, expired, evicted or deleted");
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
                + ": what has that name in the cache is of the other kind: keys are read by"
                + " 'raftwood kv cache get', fields of hashes by 'raftwood kv cache hash get'");
      case "not-a-number":
        return new CommandFailedException(
            ExitCode.FAILED,
            reply.error(),
            target.text()
                + ": it holds no such number, nothing was changed; look at it by '"
                + target.reading()
                + "', and give a DELTA with a point for decimals");
      default:
        return others.of(request, reply);
    }
  }
}
