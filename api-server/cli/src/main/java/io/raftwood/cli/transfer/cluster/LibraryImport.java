package io.raftwood.cli.transfer.cluster;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.backup.ClusterReader;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.Gaps;
import io.raftwood.client.transport.Retry;
import io.raftwood.raft.Family;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.script.LibraryArchive;
import io.raftwood.redis.script.Library;
import io.raftwood.redis.script.Script;
import io.raftwood.server.response.ImportResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Brings libraries of functions into the cluster. One that cannot be brought does not stop the
 * import, since the keys are of use without it. Methods throw {@link CommandFailedException}.
 */
public record LibraryImport(CommandSession session) {
  public static final String SELECTED =
      "functions are not imported: all databases share them, and this import selects keys";

  /** The name of the library, as far as {@code text} tells. */
  public static String name(Bytes text) {
    try {
      return Library.nameOf(text);
    } catch (RedisSyntaxException e) {
      return "without a valid name";
    }
  }

  /** The gap for the library with this {@code text}. */
  public static String leftOut(Bytes text, String why) {
    return PrintableBytes.escaped("the library " + name(text) + " is not imported: " + why);
  }

  /**
   * Stores the libraries with these {@code texts}; those that exist only to {@code replace} them.
   */
  public ImportCounts put(List<Bytes> texts, boolean replace, Gaps gaps) {
    ImportCounts counts = ImportCounts.NONE;
    List<Bytes> left = texts;
    // A function may have moved here from a library that is replaced later.
    for (int before = Integer.MAX_VALUE; left.size() < before; ) {
      before = left.size();
      List<Bytes> refused = new ArrayList<>();
      for (Bytes text : left) {
        ImportCounts one = send(text, replace);
        if (one.refused() > 0) {
          refused.add(text);
        } else {
          counts = counts.plus(one);
        }
      }
      left = refused;
    }
    left.forEach(text -> gaps.add(leftOut(text, reason(text))));
    return counts;
  }

  private ImportCounts send(Bytes text, boolean replace) {
    if (text.length() > Script.MAX_BYTES) {
      return new ImportCounts(0, 0, 0, 0, 1);
    }
    ApiRequest request =
        ApiRequest.post("/admin/import", Target.CLUSTER, Retry.SEQUENTIAL)
            .with("family", Family.REDIS.id())
            .with("rule", (replace ? ImportRule.REPLACE : ImportRule.KEEP).parameter)
            .withBody(ArchivePage.encodeItems(List.of(LibraryArchive.item(text))));
    return ImportCounts.of(ResponseBody.read(session.send(request).text(), ImportResponse.class));
  }

  private static String reason(Bytes text) {
    try {
      Library.load(text, Library.budget());
      return "another library has one of its functions, or all together would exceed 8 MiB";
    } catch (RedisSyntaxException e) {
      return e.reply().message();
    }
  }

  /** The texts of the cluster's libraries, by name. */
  public Map<String, Bytes> present() {
    return ClusterReader.libraries(session).stream()
        .collect(Collectors.toMap(LibraryImport::name, text -> text));
  }

  /** Describes those of {@code texts} that the cluster does not have. */
  public List<String> differing(List<Bytes> texts) {
    if (texts.isEmpty()) {
      return List.of();
    }
    Map<String, Bytes> present = present();
    return texts.stream()
        .filter(text -> !text.equals(present.get(name(text))))
        .map(text -> "the library " + name(text))
        .toList();
  }
}
