package io.raftwood.server.http.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Route;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeQuery;
import java.util.List;
import java.util.Optional;

/**
 * Extensions of the DT API: {@code create drop get range list info}. Runs on I/O threads; {@code
 * range} and {@code list} run on {@link LongReads}.
 */
public final class TreeExtensionHandler {
  private final TreeRequests requests;

  public TreeExtensionHandler(TreeRequests requests) {
    this.requests = requests;
  }

  public List<Route> routes() {
    return List.of(
        requests.route("create", OutcomeGroup.TREE, this::create),
        requests.route("drop", OutcomeGroup.TREE, this::drop),
        requests.route("get", OutcomeGroup.TREE_READ, this::get),
        requests.route("range", OutcomeGroup.TREE_READ, this::range),
        requests.route("list", OutcomeGroup.TREE_READ, this::list),
        requests.route("info", OutcomeGroup.TREE_READ, this::info));
  }

  private void create(ApiExchange call) {
    TreeForm form = TreeForm.ofWrite(call);
    requests.write(
        call, new TreeCommand.Create(TreeRequests.tree(form), requests.settings().fanout()));
  }

  private void drop(ApiExchange call) {
    requests.drop(call, TreeRequests.tree(TreeForm.ofWrite(call)));
  }

  private void get(ApiExchange call) {
    TreeForm form = TreeForm.of(call);
    requests.read(call, form, new TreeQuery.Get(TreeRequests.tree(form), TreeRequests.key(form)));
  }

  private void range(ApiExchange call) {
    TreeForm form = TreeForm.of(call);
    requests.readLong(
        call,
        form,
        new TreeQuery.Range(
            TreeRequests.tree(form),
            TreeRequests.point(form, "from"),
            TreeRequests.point(form, "to"),
            TreeRequests.limit(form),
            reverse(form)));
  }

  private void list(ApiExchange call) {
    TreeForm form = TreeForm.of(call);
    Bytes from = form.find("from", TreeLimits.TREE_ID_BYTES_MAX).orElse(Bytes.EMPTY);
    requests.list(call, form, new TreeQuery.ListTrees(from, TreeRequests.limit(form)));
  }

  private void info(ApiExchange call) {
    TreeForm form = TreeForm.of(call);
    requests.read(call, form, new TreeQuery.GetInfo(TreeRequests.tree(form)));
  }

  private static boolean reverse(TreeForm form) {
    Optional<String> text = form.find("reverse", Integer.MAX_VALUE).map(Bytes::toUtf8);
    boolean yes = text.isPresent() && text.get().equals("true");
    if (!yes && text.isPresent() && !text.get().equals("false")) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "reverse");
    }
    return yes;
  }
}
