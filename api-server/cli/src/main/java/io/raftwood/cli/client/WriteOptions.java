package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options of every command that changes something, in one request. */
public class WriteOptions extends DataFlags {
  private static final int RANDOM_KEY_BYTES = 16;

  @Option(
      names = "--idempotency-key",
      paramLabel = "TEXT",
      description =
          "Repeated with the same key within ten minutes, a command is applied only once. Use it to"
              + " retry after an unknown outcome. Another command needs another key, or may be"
              + " refused (default: random).")
  private Optional<String> idempotencyKey = Optional.empty();

  @Override
  public ApiRequest request(String path, Target target) {
    return ApiRequest.write(path, target, idempotencyKey());
  }

  /** Whether {@code --idempotency-key} was given. */
  public boolean isNamed() {
    return idempotencyKey.isPresent();
  }

  /**
   * The key that all attempts of the request share.
   *
   * @throws CommandFailedException (usage) when a node would not accept it
   */
  private String idempotencyKey() {
    String key = idempotencyKey.orElseGet(WriteOptions::randomKey);
    if (!key.matches("[!-~]{1,128}")) {
      throw CommandFailedException.usage(
          "--idempotency-key: give 1 to 128 printable ASCII characters without spaces");
    }
    return key;
  }

  public static String randomKey() {
    byte[] bytes = new byte[RANDOM_KEY_BYTES];
    new SecureRandom().nextBytes(bytes);
    return "cli-" + HexFormat.of().formatHex(bytes);
  }
}
