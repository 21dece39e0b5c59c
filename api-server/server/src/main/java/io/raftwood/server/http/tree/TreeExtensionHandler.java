package io.raftwood.server.http.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Route;
import io.raftwood.tree.model.TreeBounds;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeQuery;
import java.util.List;

/**
 * Extensions of the DT API: {@code create drop put delrange get range count list info}. Runs on I/O
 * threads; {@code range}, {@code count} and {@code list} run on {@link LongReads}.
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
        requests.route("put", OutcomeGroup.TREE, this::put),
        requests.route("delrange", OutcomeGroup.TREE, call -> RangeDeletion.serve(requests, call)),
        requests.route("get", OutcomeGroup.TREE_READ, this::get),
        requests.route("range", OutcomeGroup.TREE_READ, this::range),
        requests.route("count", OutcomeGroup.TREE_READ, this::count),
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

  private void put(ApiExchange call) {
    TreeForm form = TreeForm.ofWrite(call);
    form.refuseAllBut("tree_id", "key", "value");
    requests.write(
        call,
        new TreeCommand.Put(
            TreeRequests.tree(form),
            TreeRequests.key(form),
            TreeRequests.value(form),
            requests.settings().creation()));
  }

  private void get(ApiExchange call) {
    TreeForm form = TreeForm.of(call);
    requests.read(call, form, new TreeQuery.Get(TreeRequests.tree(form), TreeRequests.key(form)));
  }

  private void range(ApiExchange call) {
    TreeForm form = TreeForm.of(call);
    form.refuse("count", "limit or dt/count");
    TreeId tree = TreeRequests.tree(form);
    boolean reverse = form.flag("reverse");
    TreeBounds bounds = TreeRequests.bounds(form, reverse);
    requests.readLong(
        call,
        form,
        new TreeQuery.Range(tree, bounds.from(), bounds.to(), TreeRequests.limit(form), reverse));
  }

  private void count(ApiExchange call) {
    TreeForm form = TreeForm.of(call);
    form.refuseAllBut("tree_id", "prefix", "from", "to");
    requests.readLong(
        call,
        form,
        new TreeQuery.Count(
            TreeRequests.tree(form),
            TreeRequests.bounds(form, false),
            TreeLimits.COUNT_ENTRIES_MAX));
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
}
