package io.raftwood.cli.transfer.cluster;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.client.transport.Retry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Keys and objects of the cluster that is imported into, by name. Methods throw {@link
 * CommandFailedException}. Thread-safe.
 */
public final class TargetKeys {
  private static final int CALL_BYTES = 256 * 1024;
  private static final int CALL_NAMES = 2000;
  private static final String TOO_LARGE = "page-too-large";

  private final CommandSession session;

  public TargetKeys(CommandSession session) {
    this.session = session;
  }

  /** Those of {@code names} that exist in {@code database}. */
  public List<Bytes> present(int database, List<Bytes> names) {

    List<Bytes> found = new ArrayList<>();
    ApiRequest request =
        ApiRequest.post("/admin/import/present", Target.CLUSTER, Retry.SEQUENTIAL)
            .with("db", database);
    inParts(
        names,
        body -> found.addAll(ArchivePage.decodeItems(session.send(request.withBody(body)).body())));
    return found;
  }

  /** The sizes of those of {@code names} that exist and can be measured within the work limit. */
  Map<Bytes, Long> sizes(int database, List<Bytes> names) {
    Map<Bytes, Long> sizes = new HashMap<>();
    inParts(
        names,
        body -> {
          for (Bytes item : measure(database, body)) {
            sizes.put(item.slice(Long.BYTES), new ByteReader(item).u64());
          }
        });
    return sizes;
  }

  private List<Bytes> measure(int database, Bytes names) {
    ApiRequest request =
        ApiRequest.post("/admin/import/sizes", Target.CLUSTER, Retry.SEQUENTIAL)
            .with("db", database);
    try {
      return ArchivePage.decodeItems(session.send(request.withBody(names)).body());
    } catch (CommandFailedException e) {
      if (e.token().equals(TOO_LARGE) && ArchivePage.decodeItems(names).size() == 1) {
        return List.of();
      }
      throw e;
    }
  }

  /** Uses an idempotency key, so that a late attempt cannot remove what was imported since. */
  public void remove(int database, List<Bytes> names) {
    inParts(
        names,
        body ->
            session.send(
                ApiRequest.write("/admin/import/remove", Target.CLUSTER, WriteOptions.randomKey())
                    .with("db", database)
                    .withBody(body)));
  }

  static void inParts(List<Bytes> names, Consumer<Bytes> send) {
    if (!names.isEmpty() && !atOnce(names, send)) {
      inParts(names.subList(0, names.size() / 2), send);
      inParts(names.subList(names.size() / 2, names.size()), send);
    }
  }

  private static boolean atOnce(List<Bytes> names, Consumer<Bytes> send) {
    // A single name cannot be divided: the node decides whether it is too long.
    boolean divisible = names.size() > 1;
    long bytes = names.stream().mapToLong(Bytes::length).sum();
    if (divisible && (names.size() > CALL_NAMES || bytes > CALL_BYTES)) {
      return false;
    }
    try {
      send.accept(ArchivePage.encodeItems(names));
      return true;
    } catch (CommandFailedException e) {
      if (divisible && e.token().equals(TOO_LARGE)) {
        return false;
      }
      throw e;
    }
  }
}
