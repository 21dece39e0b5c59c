package io.raftwood.cli.kv;

import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.Target;
import picocli.CommandLine.Option;

/** Options of the commands that set a record's time to live. */
final class ExpireOptions extends ChangeOptions {
  @Option(names = "--if-none", description = "Keep an expiry that the record has.")
  private boolean ifNone;

  @Override
  public ApiRequest request(String path, Target target) {
    ApiRequest request = super.request(path, target);
    return ifNone ? request.with("if-none", "true") : request;
  }
}
