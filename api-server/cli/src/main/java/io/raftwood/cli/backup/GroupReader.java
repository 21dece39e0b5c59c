package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.RequestWindow;
import io.raftwood.cli.client.RequestWindow.Names;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.client.transport.Retry;
import io.raftwood.raft.Family;
import io.raftwood.redis.machine.script.LibraryArchive;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * A view of one group, open on one node. Methods throw {@link CommandFailedException}. Not
 * thread-safe.
 */
public final class GroupReader implements AutoCloseable {
  /** The page size: cheap for a node to serve, and a restore's unit of work. */
  private static final int PAGE_BYTES = 256 * 1024;

  private final CommandSession session;
  private final String endpoint;
  private final Target target;
  private final JSONObject view;

  /** Wraps a {@code view} that the node at {@code endpoint} has already opened. */
  GroupReader(CommandSession session, String endpoint, JSONObject view) {
    this.session = session;
    this.endpoint = endpoint;
    this.target = target(view.getString("group"));
    this.view = view;
  }

  private static Target target(String group) {
    return new Target("group " + group, "raftwood admin status", "raftwood admin status");
  }

  /** Opens a view of {@code group} on the node at {@code endpoint}, if that responds at all. */
  static GroupReader open(CommandSession session, String endpoint, String group) {
    session.requireAlive(endpoint);
    ApiRequest begin =
        ApiRequest.post("/admin/backup/begin", target(group), Retry.SEQUENTIAL)
            .with("group", group);
    Bytes body = session.sendTo(endpoint, begin).body();
    return new GroupReader(session, endpoint, JSON.parseObject(body.toUtf8()));
  }

  /** The view's metadata: its group, position, slots and slot rule. */
  public JSONObject view() {
    return view;
  }

  /** Passes all items of {@code family} after {@code after} to {@code sink}, page by page. */
  public void read(int family, Bytes after, Consumer<ArchivePage> sink) {
    read(ApiRequest.read("/admin/backup/page", target), family, after, sink);
  }

  /** Reads all items in storage order, which is cheapest. */
  public void readAsStored(int family, Consumer<ArchivePage> sink) {
    ApiRequest page = ApiRequest.read("/admin/backup/page", target).with("order", "stored");
    read(page, family, Bytes.EMPTY, sink);
  }

  private void read(ApiRequest base, int family, Bytes after, Consumer<ArchivePage> sink) {
    Deque<ArchivePage> pages = new ArrayDeque<>(List.of(page(base, family, after)));
    try (RequestWindow window = new RequestWindow()) {
      while (!pages.isEmpty()) {
        ArchivePage page = pages.remove();
        // Each page has the cursor of the next, so only that one can be read meanwhile.
        page.next()
            .ifPresent(next ->
                window.send(new Names(), PAGE_BYTES, () -> page(base, family, next), pages::add));
        sink.accept(page);
        window.await();
      }
    }
  }

  /** The texts of the cluster's libraries, if this is the first group. */
  public List<Bytes> libraries() {
    return view.getBooleanValue("libraries")
        ? page(Family.REDIS.id(), Bytes.EMPTY).items().stream().map(LibraryArchive::text).toList()
        : List.of();
  }

  public ArchivePage page(int family, Bytes after) {
    return page(ApiRequest.read("/admin/backup/page", target), family, after);
  }

  private ArchivePage page(ApiRequest base, int family, Bytes after) {
    ApiRequest request =
        base.with("view", view.getString("view"))
            .with("family", family)
            .with("bytes", PAGE_BYTES)
            .withBody(after);
    return decoded(session.sendTo(endpoint, request).body());
  }

  private ArchivePage decoded(Bytes body) {
    try {
      return ArchivePage.decode(body);
    } catch (MalformedBytesException e) {
      throw new CommandFailedException(
          ExitCode.FAILED, endpoint + " sent an invalid backup page: " + e.getMessage());
    }
  }

  /** Releases the view. If that fails, the node closes it after an idle timeout. */
  @Override
  public void close() {
    ApiRequest end = ApiRequest.post("/admin/backup/end", target, Retry.SEQUENTIAL);
    try {
      session.sendTo(endpoint, end.with("view", view.getString("view")));
    } catch (CommandFailedException e) {
      session.warn(
          "raftwood: "
              + endpoint
              + " did not release its snapshot, which expires in a minute: "
              + e.reason());
    }
  }
}
