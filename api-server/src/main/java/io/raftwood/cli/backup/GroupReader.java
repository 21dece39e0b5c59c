package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A view of one group, open on one node. Methods throw {@link CommandFailedException}. For one
 * thread.
 */
public final class GroupReader implements AutoCloseable {
  /** Bytes of a page: little for a node, and a restore's unit of work. */
  private static final int PAGE_BYTES = 256 * 1024;

  /** A request that is a POST must have a body, and these need none. */
  static final Bytes NOTHING = Bytes.of('\n');

  private final CommandSession session;
  private final String endpoint;
  private final Target target;
  private final JSONObject view;

  /** Of a {@code view} that the node at {@code endpoint} has opened. */
  GroupReader(CommandSession session, String endpoint, JSONObject view) {
    this.session = session;
    this.endpoint = endpoint;
    this.target = target(view.getString("group"));
    this.view = view;
  }

  private static Target target(String group) {
    return new Target("group " + group, "raftwood admin status", "raftwood admin status");
  }

  /** Opens a view of {@code group} on the node at {@code endpoint}, if that answers at all. */
  static GroupReader open(CommandSession session, String endpoint, String group) {
    session.requireAlive(endpoint);
    ApiRequest begin = ApiRequest.read("/admin/backup/begin", target(group)).with("group", group);
    Bytes body = session.sendTo(endpoint, begin.withBody(NOTHING)).body();
    return new GroupReader(session, endpoint, JSON.parseObject(body.toUtf8()));
  }

  /** What the node says of the view: its group, position, slots and slot rule. */
  public JSONObject view() {
    return view;
  }

  /** Hands all items of {@code family} behind {@code after} to {@code sink}, page by page. */
  public void read(int family, Bytes after, Consumer<ArchivePage> sink) {
    read(ApiRequest.read("/admin/backup/page", target), family, after, sink);
  }

  /** The same from the beginning, in the cheapest order; an older node takes that of slots. */
  void readAsStored(int family, Consumer<ArchivePage> sink) {
    ApiRequest page = ApiRequest.read("/admin/backup/page", target).with("order", "stored");
    read(page, family, Bytes.EMPTY, sink);
  }

  private void read(ApiRequest base, int family, Bytes after, Consumer<ArchivePage> sink) {
    Optional<Bytes> place = Optional.of(after);
    while (place.isPresent()) {
      ApiRequest request =
          base.with("view", view.getString("view"))
              .with("family", family)
              .with("bytes", PAGE_BYTES)
              .withBody(place.get());
      ArchivePage page = decoded(session.sendTo(endpoint, request).body());
      sink.accept(page);
      place = page.next();
    }
  }

  private ArchivePage decoded(Bytes body) {
    try {
      return ArchivePage.decode(body);
    } catch (MalformedBytesException e) {
      throw new CommandFailedException(
          ExitCode.FAILED, endpoint + " sent an invalid backup page: " + e.getMessage());
    }
  }

  /** Gives the view back, if the node answers: it closes what nobody reads by itself. */
  @Override
  public void close() {
    ApiRequest end = ApiRequest.read("/admin/backup/end", target);
    try {
      session.sendTo(endpoint, end.with("view", view.getString("view")).withBody(NOTHING));
    } catch (CommandFailedException e) {
      session.warn(
          "raftwood: "
              + endpoint
              + " did not release its snapshot, which expires in a minute: "
              + e.reason());
    }
  }
}
