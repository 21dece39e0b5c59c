package io.raftwood.cli.client;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Which nodes a command contacts, and as which user. */
public class ConnectionOptions {
  @Option(
      names = {"-e", "--endpoints"},
      split = ",",
      paramLabel = "HOST:PORT",
      defaultValue = "127.0.0.1:8082,127.0.0.1:8083,127.0.0.1:8084",
      description = "HTTP addresses of nodes, tried in order (default: ${DEFAULT-VALUE}).")
  private List<String> endpoints;

  @Mixin private CredentialOptions credentials = new CredentialOptions();

  public List<String> endpoints() {
    return endpoints;
  }

  public Identity identity() {
    return credentials.identity();
  }

  Optional<Integer> databaseOfLogin() {
    return credentials.database();
  }
}
